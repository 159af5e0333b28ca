/** Compares the API Extractor reports of two versions of the package. Run it through `check`. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, posix, resolve } from 'node:path';
import { CompilerState, Extractor, ExtractorConfig } from '@microsoft/api-extractor';
import ts from 'typescript';

const [oldPackage, newPackage] = process.argv.slice(2).map((directory) => resolve(directory));

/**
 * Returns the API report of each entry point, by import specifier.
 *
 * @param {string} directory
 * @param {string} scratch
 * @returns {Map<string, string>}
 */
function reports(directory, scratch) {
  const packageJsonFullPath = join(directory, 'package.json');
  const { name, exports } = JSON.parse(readFileSync(packageJsonFullPath, 'utf8'));
  const subpaths = Object.keys(exports).filter((subpath) => subpath !== './package.json');
  // The declarations for ES modules only re-export those for CommonJS.
  const files = subpaths.map((subpath) => join(directory, exports[subpath].types.require));
  const typeRoots = [join(newPackage, 'node_modules/@types')];
  const compilerOptions = { target: 'ES2022', module: 'NodeNext', lib: ['ES2022'], types: ['node'], typeRoots, strict: true, skipLibCheck: true };
  /** @param {string} file */
  const configOf = (file) =>
    ExtractorConfig.prepare({
      configObjectFullPath: undefined,
      packageJsonFullPath,
      configObject: {
        projectFolder: directory,
        mainEntryPointFilePath: file,
        compiler: { overrideTsconfig: { compilerOptions, files } },
        // Most of the client's methods are in a base class that the package does not export.
        apiReport: { enabled: true, includeForgottenExports: true, reportFileName: 'report', reportFolder: scratch, reportTempFolder: scratch },
      },
    });
  const compilerState = CompilerState.create(configOf(files[0]), { additionalEntryPoints: files });
  return new Map(
    subpaths.map((subpath, i) => {
      const { succeeded } = Extractor.invoke(configOf(files[i]), { compilerState, localBuild: true, messageCallback: logError });
      if (!succeeded) {
        throw new Error(`API Extractor failed for ${files[i]}`);
      }
      return [posix.join(name, subpath), readFileSync(join(scratch, 'report.api.md'), 'utf8')];
    }),
  );
}

/** @param {import('@microsoft/api-extractor').ExtractorMessage} message */
function logError(message) {
  message.handled = true;
  if (message.logLevel === 'error') {
    console.error(message.text);
  }
}

/**
 * Parses a report. `declarations` has, for each name, the text of its declarations and of their members.
 *
 * @param {string} report
 */
function parse(report) {
  const source = ts.createSourceFile('report.d.ts', report.slice(report.indexOf('```ts') + 5, report.lastIndexOf('```')), ts.ScriptTarget.Latest);
  /** @type {(node: ts.Node, end?: number) => string} */
  const textOf = (node, end = node.end) =>
    source.text
      .slice(node.getStart(source), end)
      .replace(/\s+/g, ' ')
      .replace(/^export |;$| \{$/g, '');
  /** @type {Set<string>} */
  const exported = new Set();
  /** @type {Map<string, { text: string, member?: string, required?: boolean }[]>} */
  const declarations = new Map();
  for (const statement of source.statements) {
    if (ts.isExportDeclaration(statement)) {
      statement.exportClause?.forEachChild((specifier) => void exported.add(specifier.name.text));
    }
    // A namespace stands for an internal `import * as`.
    if (ts.isExportDeclaration(statement) || ts.isImportDeclaration(statement) || ts.isModuleDeclaration(statement)) {
      continue;
    }
    const declaration = ts.isVariableStatement(statement) ? statement.declarationList.declarations[0] : statement;
    const name = declaration.name.text;
    if (statement.modifiers?.some((modifier) => modifier.kind === ts.SyntaxKind.ExportKeyword)) {
      exported.add(name);
    }
    // The values of an enum are the members of a constant's type.
    const members = (ts.isVariableDeclaration(declaration) ? declaration.type : declaration)?.members;
    const parts = (members ?? []).map((member) => ({
      text: textOf(member),
      member: member.name?.getText(source),
      required: ts.isInterfaceDeclaration(statement) && !member.questionToken,
    }));
    declarations.set(name, [...(declarations.get(name) ?? []), { text: textOf(statement, members?.pos) }, ...parts]);
  }
  return { exported, declarations };
}

/**
 * @param {string} entry the import specifier
 * @param {ReturnType<typeof parse>} before
 * @param {ReturnType<typeof parse>} after
 * @returns {Generator<string>}
 */
function* breakingChanges(entry, before, after) {
  yield* [...before.exported].filter((name) => !after.exported.has(name)).map((name) => `${entry}: export ${name}`);
  for (const [name, oldParts] of before.declarations) {
    const newParts = after.declarations.get(name);
    // The removal of a declaration shows as a removed export, or as a change where it was used. No program can call an unexported function.
    if (newParts === undefined || (!before.exported.has(name) && oldParts[0].text.startsWith('function '))) {
      continue;
    }
    const changed = oldParts.filter(({ text }) => !newParts.some((part) => part.text === text));
    const added = newParts.filter(({ member, required }) => required && !oldParts.some((part) => part.member === member));
    yield* changed.map(({ text }) => `${name}: ${text}`);
    yield* added.map(({ text }) => `${name}: new required member ${text}`);
  }
}

const scratch = mkdtempSync(join(tmpdir(), 'agwp-api-'));
try {
  const newReports = reports(newPackage, scratch);
  const changes = [...reports(oldPackage, scratch)].flatMap(([entry, report]) => {
    const newReport = newReports.get(entry);
    return newReport === undefined ? [`${entry}: entry point`] : [...breakingChanges(entry, parse(report), parse(newReport))];
  });
  // Several entry points can share a declaration.
  for (const change of new Set(changes)) {
    console.log(change);
  }
} finally {
  rmSync(scratch, { recursive: true });
}
