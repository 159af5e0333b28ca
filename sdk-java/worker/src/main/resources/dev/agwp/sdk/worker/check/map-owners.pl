# Arguments: UNSHARE UID GID DIRECTORY... -- COMMAND...
# Covers each directory with a read-only mount of itself in which its owner's files belong to UID:GID, and then runs the command.
# The caller is root, in a mount namespace of its own. mount(8) has ID-mapped mounts only from util-linux 2.39, and Java 17 makes no system calls.
use strict;

# These numbers are the same on every architecture except Alpha and MIPS.
my ($OPEN_TREE, $MOVE_MOUNT, $MOUNT_SETATTR) = (428, 429, 442);
my ($AT_FDCWD, $AT_EMPTY_PATH, $OPEN_TREE_CLONE, $O_CLOEXEC, $MOVE_MOUNT_F_EMPTY_PATH) = (-100, 0x1000, 1, 0x80000, 4);
my ($MOUNT_ATTR_RDONLY, $MOUNT_ATTR_IDMAP) = (1, 0x100000);

my ($unshare, $uid, $gid) = splice(@ARGV, 0, 3);
my $empty = '';

# The namespace only describes the mapping. No check runs in it.
sub user_namespace {
  my ($owner, $group) = @_;
  my $pid = open(my $holder, '-|', $unshare, '--user', $^X, '-e', '$| = 1; print "\n"; sleep 60') or die "cannot run unshare: $!\n";
  defined(<$holder>) or die "cannot create a user namespace\n";
  for (['uid_map', "$owner $uid 1"], ['gid_map', "$group $gid 1"]) {
    my $map;
    open($map, '>', "/proc/$pid/$_->[0]") && syswrite($map, $_->[1]) or die "cannot write $_->[0]: $!\n";
  }
  open(my $namespace, '<', "/proc/$pid/ns/user") or die "cannot open the user namespace: $!\n";
  kill('KILL', $pid);
  close($holder);
  return $namespace;
}

my %trees;
while ((my $directory = shift(@ARGV)) ne '--') {
  my $tree = syscall($OPEN_TREE, $AT_FDCWD, $directory, $OPEN_TREE_CLONE | $O_CLOEXEC);
  $tree >= 0 or die "cannot mount $directory: $!\n";
  my $namespace = user_namespace((stat($directory))[4, 5]);
  my $attributes = pack('Q4', $MOUNT_ATTR_RDONLY | $MOUNT_ATTR_IDMAP, 0, 0, fileno($namespace));
  syscall($MOUNT_SETATTR, $tree, $empty, $AT_EMPTY_PATH, $attributes, length($attributes)) == 0 or die "cannot map the owner of $directory: $!\n";
  $trees{$directory} = $tree;
}
# A mount cannot be mapped twice, so a directory inside another is cloned before either is covered.
for my $directory (sort keys %trees) {
  syscall($MOVE_MOUNT, $trees{$directory}, $empty, $AT_FDCWD, $directory, $MOVE_MOUNT_F_EMPTY_PATH) == 0 or die "cannot mount $directory: $!\n";
}
exec { $ARGV[0] } @ARGV or die "cannot run $ARGV[0]: $!\n";
