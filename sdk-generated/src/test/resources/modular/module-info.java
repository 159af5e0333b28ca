module app {
  requires dev.agwp.sdk;
}
