package dev.agwp.server.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.testing.Fuzzed;
import dev.agwp.spec.Contract;
import dev.agwp.spec.Trees;
import dev.agwp.spec.diff.ContractDiff;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** A document for contract-diff: it is refused with a reason, or can be compared with another and differs in nothing from itself. */
final class FuzzedContracts implements Fuzzed {
  private static final String SHOP = """
      openapi: 3.1.0
      info: {title: shop, version: 1.0.0}
      servers: [{url: 'https://{region}.example', variables: {region: {default: eu, enum: [eu, us]}}}]
      security: [{key: []}]
      paths:
        /orders/{id}:
          parameters: [{name: id, in: path, required: true, schema: {type: string, pattern: '^[a-z]+$', maxLength: 9}}]
          post:
            operationId: order
            parameters: [{name: n, in: query, style: form, schema: {type: number, minimum: 1, maximum: 5, multipleOf: 0.5, default: 1}}]
            requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Order'}}}}
            responses:
              '200':
                description: done
                headers: {Tag: {schema: {type: [string, 'null'], format: uuid}}}
                content: {application/json: {schema: {oneOf: [{$ref: '#/components/schemas/Order'}, {type: integer, enum: [1, 2]}]}}}
      components:
        securitySchemes: {key: {type: apiKey, in: header, name: Key}}
        schemas:
          Order:
            allOf:
              - &named {type: object, required: [name], properties: {name: {type: string, x-protobuf-index: 1}}}
              - properties:
                  parts: {type: array, minItems: 1, items: {$ref: '#/components/schemas/Order'}}
                  more: {additionalProperties: *named, not: {const: 1}, deprecated: true}
      """;

  private final Contract shop = Contract.parse(SHOP);

  @Override
  public List<byte[]> seeds() {
    return Fuzzed.texts(SHOP, Trees.toJson(shop.document()));
  }

  @Override
  public boolean takes(byte[] input) {
    String text = new String(input, StandardCharsets.UTF_8);
    try {
      Contract other = Contract.parse(text);
      ContractDiff.between(shop, other);
      ContractDiff.between(other, shop);
      assertThat(ContractDiff.between(other, Contract.parse(text))).isEmpty();
      return true;
    } catch (IllegalArgumentException refused) {
      return false;
    }
  }
}
