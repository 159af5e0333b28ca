# shellcheck shell=sh
# Locates the class-data archive of a command. The caller sets _agwp_lib, _agwp_program, _agwp_java_home and _agwp_major.
# shellcheck disable=SC2154,SC3067 # The sh of Linux, macOS and the BSDs has test -O.

# Succeeds if the user manages class data, so that the launcher must add no archive.
has_class_data_options() {
  case "${JAVA_OPTS:-} ${JDK_JAVA_OPTIONS:-} ${JAVA_TOOL_OPTIONS:-}" in
    *-Xshare:* | *SharedArchive* | *-XX:ArchiveClassesAtExit* | *-XX:AOT*) return 0 ;;
    *) return 1 ;;
  esac
}

# archive_name GNU_FORMAT BSD_FORMAT prints a name that changes with these stat fields of the jar and of the Java runtime.
archive_name() (
  set -- "$1" "$2" "$_agwp_lib/$_agwp_program.jar" "$_agwp_java_home/lib/modules"
  _agwp_key=$({ stat -L -c "$1" "$3" "$4" 2> /dev/null || stat -L -f "$2" "$3" "$4"; } | cksum)
  echo "$_agwp_program-java$_agwp_major-${_agwp_key%% *}.jsa"
)

# Prints the path of the archive in lib. From Java 25, an archive stays valid for a copy of the jar with the same size and modification time.
installed_archive() {
  printf '%s/' "$_agwp_lib"
  if [ "$_agwp_major" -ge 25 ]; then archive_name '%s %Y' '%z %m'; else archive_name '%s %Y %i' '%z %m %i'; fi
}

remove_installed_archives() (
  set +f
  rm -f "$_agwp_lib/$_agwp_program-java$_agwp_major"-*.jsa
)

# Prints the physical path of the user's cache directory. It is created only in a directory of the user, because sudo can keep HOME.
cache_directory() {
  set -- "${XDG_CACHE_HOME:-${HOME:+$HOME/.cache}}"
  case $1 in /*) ;; *) return 1 ;; esac
  for _agwp_directory in "${1%/}" "${1%/}/agwp-class-data"; do
    [ -d "$_agwp_directory" ] || { [ -O "${_agwp_directory%/*}" ] && mkdir -m 700 "$_agwp_directory"; }
  done
  [ -O "$_agwp_directory" ] && cd -P "$_agwp_directory" && pwd
}

# Succeeds if only this user and root can change a physical path or the directories above it. An archive is code that the JVM does not verify.
is_private() {
  while [ -n "${1%/*}" ]; do
    set -- "${1%/*}" "$@"
  done
  _agwp_exposed=$(find / "$@" -prune \( -type l -o ! -user 0 ! -user "$(id -u)" \
    -o \( -perm -020 -o -perm -002 \) ! \( -type d -perm -1000 \) \) -print) && [ -z "$_agwp_exposed" ]
}

# Prints the path of the archive to use. If there is none, starts to write one to the cache, and fails. Call this function in a subshell.
find_archive() {
  _agwp_archive=$(installed_archive)
  if [ ! -f "$_agwp_archive" ]; then
    _agwp_cache=$(cache_directory) || return 1
    # All files of a release archive have the same modification time, so only the change time detects every replaced jar.
    _agwp_archive=$_agwp_cache/$(archive_name '%n %s %Y %i %Z' '%N %z %m %i %c')
    if [ ! -f "$_agwp_archive" ]; then
      [ -w "$_agwp_cache" ] && is_private "$_agwp_cache" && train_in_background
      return 1
    fi
    is_private "$_agwp_archive" || return 1
  fi
  printf '%s\n' "$_agwp_archive"
}

# The process gets none of the caller's streams, credentials or settings. It is not a child of the command, because its parent is a subshell.
train_in_background() (
  cd "$_agwp_cache" || exit
  exec < /dev/null > /dev/null 2>&1
  env -i PATH="$PATH" JAVA_HOME="$_agwp_java_home" LANG="${LC_ALL:-${LC_CTYPE:-${LANG:-C}}}" \
    nice -n 19 bash "$_agwp_lib/fill-cache.bash" "$_agwp_program" "${_agwp_archive##*/}" &
)
