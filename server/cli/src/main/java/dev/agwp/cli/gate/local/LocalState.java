package dev.agwp.cli.gate.local;

/** The names that {@code agwp gate --local} and its server share. */
public final class LocalState {
  /** The command of agwp-server that serves a state directory. */
  public static final String COMMAND = "serve-local";
  public static final String DATABASE = "agwp.db";
  public static final String TOKEN = "token";
  public static final String KEY = "worker.pem";
  public static final String PUBLIC_KEY = "worker.pub";

  private LocalState() {}
}
