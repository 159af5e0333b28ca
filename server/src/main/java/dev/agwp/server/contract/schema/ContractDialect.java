package dev.agwp.server.contract.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.networknt.schema.Error;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaContext;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.keyword.AbstractKeywordValidator;
import com.networknt.schema.keyword.Keyword;
import com.networknt.schema.keyword.KeywordType;
import com.networknt.schema.keyword.KeywordValidator;
import com.networknt.schema.path.NodePath;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Configures the validator library for inlined schemas. Every keyword is charged to the budget. The dialect has no keyword for references, so the
 * library cannot load anything.
 */
final class ContractDialect {
  private static final List<KeywordType> LIBRARY_KEYWORDS = List.of(KeywordType.TRUE, KeywordType.FALSE, KeywordType.ALL_OF, KeywordType.NOT,
      KeywordType.IF_THEN_ELSE, KeywordType.PROPERTIES, KeywordType.PATTERN_PROPERTIES, KeywordType.ADDITIONAL_PROPERTIES,
      KeywordType.UNEVALUATED_PROPERTIES, KeywordType.REQUIRED, KeywordType.DEPENDENT_REQUIRED, KeywordType.DEPENDENT_SCHEMAS,
      KeywordType.MIN_PROPERTIES, KeywordType.MAX_PROPERTIES, KeywordType.PREFIX_ITEMS, KeywordType.ITEMS, KeywordType.UNEVALUATED_ITEMS,
      KeywordType.CONTAINS, KeywordType.MIN_ITEMS, KeywordType.MAX_ITEMS, KeywordType.MIN_LENGTH, KeywordType.MAX_LENGTH);
  /** The library reads the whole value of these keywords; it prints that of {@code not} and {@code contains} for each error. */
  private static final Set<String> READ_IN_FULL = Set.of("not", "contains", "dependentRequired");
  private static final int KEYWORD_STEPS = 10;
  private static final int STEPS_PER_MEMBER = 4;
  /** Below an {@code unevaluated} keyword, the library keeps and searches a record of each evaluation. */
  private static final int ANNOTATION_FACTOR = 20;

  private ContractDialect() {}

  /** One keyword of one schema. */
  interface Check {
    void apply(JsonNode value, NodePath location, Validation validation);
  }

  /** Compiles one keyword. */
  private interface Compiler {
    Check compile(Site site);
  }

  private record Site(SchemaLocation location, JsonNode argument, Schema parent, SchemaContext context) {
    Schema subschema() {
      return context.newSchema(location, argument, parent);
    }

    List<Schema> subschemas() {
      return IntStream.range(0, argument.size()).mapToObj(i -> context.newSchema(location.append(i), argument.get(i), parent)).toList();
    }
  }

  static SchemaRegistry registry(Patterns patterns) {
    // Unknown keywords, such as then and minContains, are read by the keywords that they modify.
    Dialect.Builder dialect = Dialect.builder("urn:agwp:job-contract").specificationVersion(SpecificationVersion.DRAFT_2020_12)
        .unknownKeywordFactory((keyword, context) -> null);
    LIBRARY_KEYWORDS.forEach(keyword -> dialect.keyword(new MeteredKeyword(keyword.getValue(), site -> fromLibrary(keyword, site))));
    Assertions.KEYWORDS.forEach(name -> dialect.keyword(new MeteredKeyword(name, site -> Assertions.compile(name, site.argument(), patterns))));
    dialect.keyword(new MeteredKeyword("anyOf", site -> new Alternatives(site.subschemas(), false)));
    dialect.keyword(new MeteredKeyword("oneOf", site -> new Alternatives(site.subschemas(), true)));
    dialect.keyword(new MeteredKeyword("propertyNames", site -> propertyNames(site.subschema())));
    SchemaRegistryConfig config = SchemaRegistryConfig.builder().regularExpressionFactory(pattern -> {
      PositionAutomaton automaton = patterns.get(pattern);
      return name -> automaton.find(name, Validation.currentBudget());
    }).build();
    return SchemaRegistry.withDialect(dialect.build(), registry -> registry.schemaRegistryConfig(config));
  }

  private static Check fromLibrary(KeywordType keyword, Site site) {
    KeywordValidator validator = keyword.newValidator(site.location(), site.argument(), site.parent(), site.context());
    int size = READ_IN_FULL.contains(keyword.getValue()) ? site.argument().toString().length() : site.argument().size();
    long steps = (long) STEPS_PER_MEMBER * size;
    return (value, location, validation) -> {
      validation.budget().spend(steps);
      validator.validate(validation, value, value, location);
    };
  }

  /** The library's version would bypass the limit on errors. */
  private static Check propertyNames(Schema schema) {
    return (value, location, validation) -> value.fieldNames().forEachRemaining(name -> {
      List<Error> errors = validation.attempt(schema, TextNode.valueOf(name), location.append(name));
      if (!errors.isEmpty()) {
        validation.report("propertyNames", location.append(name), () -> "has a name that " + Violations.rule(errors.get(0)));
      }
    });
  }

  private static long steps(JsonNode value, NodePath location, Validation validation) {
    long steps = KEYWORD_STEPS + (value.isContainerNode() ? (long) STEPS_PER_MEMBER * value.size() : JsonValues.length(value));
    if (!value.isContainerNode() || !Alternatives.collectsAnnotations(validation)) {
      return steps;
    }
    return ANNOTATION_FACTOR * (steps + validation.getAnnotations().asMap().getOrDefault(location, List.of()).size());
  }

  private record MeteredKeyword(String name, Compiler compiler) implements Keyword {
    @Override
    public String getValue() {
      return name;
    }

    @Override
    public KeywordValidator newValidator(SchemaLocation schemaLocation, JsonNode argument, Schema parent, SchemaContext schemaContext) {
      Check check = compiler.compile(new Site(schemaLocation, argument, parent, schemaContext));
      return new AbstractKeywordValidator(name, argument, schemaLocation) {
        @Override
        public void validate(ExecutionContext context, JsonNode value, JsonNode root, NodePath location) {
          Validation validation = (Validation) context;
          validation.budget().spend(steps(value, location, validation));
          check.apply(value, location, validation);
        }
      };
    }
  }
}
