package dev.agwp.server.http.entrance;

/** Those who work on what the {@link Entrance} lets in. They are dozens, and leave its few threads little of a processor unless they wait. */
public interface Workers {
  /** Begins, and ends: the system has more connections to be accepted. */
  void acceptorGoesFirst(boolean does);

  /** Begins, and ends: more has come than is read in a moment. */
  void readersAreBehind(boolean are);
}
