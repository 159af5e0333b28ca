package dev.agwp.cli.contracts;

/** An option without which {@code agwp queues contract set} refuses a certain kind of change. */
enum Approval {
  WORKERS_DEPLOYED("--workers-deployed"),
  ACCEPT_BREAKS("--accept-breaks"),
  FORCE("--force");

  private final String option;

  Approval(String option) {
    this.option = option;
  }

  static Approval toBreak(Party party) {
    return party == Party.WORKERS ? WORKERS_DEPLOYED : ACCEPT_BREAKS;
  }

  String option() {
    return option;
  }
}
