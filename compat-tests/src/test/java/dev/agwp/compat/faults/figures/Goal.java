package dev.agwp.compat.faults.figures;

/** What a {@link Figure} is to come to: a row of the page. */
public enum Goal {
  LONG_FAULTS("wrong answers while faults outlast the time limit of a call", "0"),
  CLAIMED_AGAIN("the job of a killed worker is claimed again", "within its lease + 2 s"),
  ONE_RETRY("the death of a replica costs a call", "one retry"),
  CLOCKS("clocks of servers that are an hour ahead and behind", "change nothing"),
  HOT_HEARTBEATS("heartbeats of 10,000 running jobs that PostgreSQL writes in place (HOT)", "over 90 %"),
  HELD_SNAPSHOT("jobs a second when a snapshot has been held for minutes", "80 % of those without"),
  WAITING_MEMORY("memory of a server at which 10,000 claims wait", "under 1 GiB"),
  WAITING_PROCESSOR("what it takes of a core meanwhile", "under 5 %"),
  WAITING_SERVED("all of them are served when 10,000 jobs come", "within 5 s"),
  DRAIN("replies that are lost when a server gets SIGTERM", "0");

  final String what;
  final String wanted;

  Goal(String what, String wanted) {
    this.what = what;
    this.wanted = wanted;
  }

  /** @param text what was found, and of how much */
  public record Measured(Goal goal, boolean met, String text) {}

  /** @param format and values of {@link Figures#text} */
  Measured measured(boolean met, String format, Object... values) {
    return new Measured(this, met, Figures.text(format, values));
  }
}
