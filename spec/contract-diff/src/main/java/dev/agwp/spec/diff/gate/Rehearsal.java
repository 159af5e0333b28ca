package dev.agwp.spec.diff.gate;

import dev.agwp.spec.Contract;
import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.ContractDiff;
import dev.agwp.spec.diff.source.ChangeLines;
import dev.agwp.spec.diff.source.ChangeLines.Lines;
import dev.agwp.spec.diff.source.SourceFiles;
import java.util.List;

/** A small comparison for the core that is idle while picocli reads the options: the real one then finds its classes loaded and linked. */
final class Rehearsal {
  private static final String DOCUMENT = """
      openapi: 3.1.0
      paths:
        /orders/{id}:
          put:
            description: |
              Keeps an order, in version N.
            parameters:
              - {name: id, in: path, schema: {type: string, maxLength: N}}
            requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/Order'}}}}
            responses:
              '200': {content: {application/json: {schema: {$ref: '#/components/schemas/Order'}}}}
      components:
        schemas:
          Order: {type: object, properties: {noteN: {type: string}, state: {allOf: [{enum: [open, stateN]}]}}}
      """;

  private Rehearsal() {}

  static List<Lines> run() {
    SourceFiles before = new SourceFiles(path -> DOCUMENT.replace('N', '1'));
    SourceFiles after = new SourceFiles(path -> DOCUMENT.replace('N', '2'));
    List<Change> changes = ContractDiff.between(Contract.joined(before::tree), Contract.joined(after::tree));
    return changes.stream().map(new ChangeLines(before, after)::of).toList();
  }
}
