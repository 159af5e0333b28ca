package dev.agwp.cli.init;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.text.ShellWords;

/** npm, pnpm or Yarn, with the command that installs a project's dependencies. */
record PackageManager(String program, String install) {
  static final String PNPM_WORKSPACE = "pnpm-workspace.yaml";

  static PackageManager of(Project project, JsonNode manifest) {
    if (project.has("pnpm-lock.yaml")) {
      return new PackageManager("pnpm", "pnpm install --frozen-lockfile");
    }
    if (project.has("yarn.lock")) {
      // Only the lock files of Yarn 2 and later have this key.
      return new PackageManager("yarn", "yarn install " + (project.text("yarn.lock").contains("__metadata:") ? "--immutable" : "--frozen-lockfile"));
    }
    if (project.has("package-lock.json", "npm-shrinkwrap.json")) {
      return new PackageManager("npm", "npm ci");
    }
    String declared = manifest.path("packageManager").asText();
    if (project.has(PNPM_WORKSPACE) || declared.startsWith("pnpm@")) {
      return new PackageManager("pnpm", "pnpm install");
    }
    if (declared.startsWith("yarn@")) {
      return new PackageManager("yarn", declared.startsWith("yarn@1.") ? "yarn install" : "yarn install --no-immutable");
    }
    return new PackageManager("npm", "npm install");
  }

  /**
   * Returns the command that runs a script of a package.
   *
   * @param name the package's name, which can be empty
   * @param arguments for the script's last command, or empty
   */
  String run(String directory, String name, String script, String arguments) {
    boolean root = directory.equals(Workspace.ROOT);
    String run = " run " + ShellWords.quote(script);
    if (program.equals("npm")) {
      // For npm, a directory also selects the packages inside it.
      return program + run + (root ? "" : " --workspace=" + ShellWords.quote(name.isEmpty() ? directory : name))
          + (arguments.isEmpty() ? "" : " -- " + arguments);
    }
    return program + (root ? "" : (program.equals("pnpm") ? " --dir " : " --cwd ") + ShellCommands.path(directory)) + run
        + (arguments.isEmpty() ? "" : " " + arguments);
  }
}
