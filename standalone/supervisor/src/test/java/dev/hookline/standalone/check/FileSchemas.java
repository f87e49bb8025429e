package dev.hookline.standalone.check;

import com.fasterxml.classmate.ResolvedType;
import com.fasterxml.jackson.databind.JsonNode;
import com.github.victools.jsonschema.generator.CustomDefinition;
import com.github.victools.jsonschema.generator.CustomPropertyDefinition;
import com.github.victools.jsonschema.generator.FieldScope;
import com.github.victools.jsonschema.generator.Option;
import com.github.victools.jsonschema.generator.OptionPreset;
import com.github.victools.jsonschema.generator.SchemaGenerator;
import com.github.victools.jsonschema.generator.SchemaGeneratorConfigBuilder;
import com.github.victools.jsonschema.generator.SchemaVersion;
import dev.hookline.alerts.AlertRule;
import dev.hookline.config.Setting;
import dev.hookline.provider.custom.SourceDescription;
import dev.hookline.tables.aggregate.RollupFile;
import dev.hookline.tables.typed.TypedTableFile;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Generates the files of conf/schemas from the records that read the users' files. */
final class FileSchemas {
  private static final JsonMapper JSON = new JsonMapper();

  private FileSchemas() {}

  /** Returns the text of each schema by its name. */
  static Map<String, String> generate() {
    SchemaGenerator generator = generator();
    return Map.of(
        "source", print(generator.generateSchema(SourceDescription.class)),
        "table", print(table(generator)),
        "test", print(generator.generateSchema(TestFile.class)),
        "rule", print(generator.generateSchema(AlertRule.Header.class)));
  }

  /** A table's file is a rollup or a typed table, as its keys say. */
  private static ObjectNode table(SchemaGenerator generator) {
    ObjectNode rollup = generator.generateSchema(RollupFile.class);
    ObjectNode typed = generator.generateSchema(TypedTableFile.class);
    typed.set("anyOf", JSON.valueToTree(List.of(required("model"), required("source", "columns"))));
    ObjectNode either = JSON.createObjectNode();
    either.set("$schema", typed.remove("$schema"));
    either
        .putObject("if")
        .put("type", "object")
        .set("anyOf", JSON.valueToTree(List.of(required("from"), required("window"))));
    either.set("then", rollup.without("$schema"));
    return either.set("else", typed);
  }

  private static Map<String, List<String>> required(String... keys) {
    return Map.of("required", List.of(keys));
  }

  private static SchemaGenerator generator() {
    SchemaGeneratorConfigBuilder config =
        new SchemaGeneratorConfigBuilder(SchemaVersion.DRAFT_7, OptionPreset.PLAIN_JSON)
            .with(
                Option.INLINE_ALL_SCHEMAS,
                Option.MAP_VALUES_AS_ADDITIONAL_PROPERTIES,
                Option.FORBIDDEN_ADDITIONAL_PROPERTIES_BY_DEFAULT);
    config
        .forTypesInGeneral()
        .withPropertySorter((_, _) -> 0)
        .withCustomDefinitionProvider((type, _) -> scalar(type));
    config
        .forFields()
        .withRequiredCheck(FileSchemas::isRequired)
        .withArrayMinItemsResolver(
            field -> field.isContainerType() ? limit(field, Setting::min) : null)
        .withArrayMaxItemsResolver(
            field -> field.isContainerType() ? limit(field, Setting::max) : null)
        .withInstanceAttributeOverride((node, field, _) -> addSetting(node, field))
        .withCustomDefinitionProvider(
            (field, context) -> {
              if (!setting(field).map(Setting::bracketsOptional).orElse(false)) {
                return null;
              }
              ObjectNode one = context.createDefinition(field.getContainerItemType());
              ObjectNode either = JSON.createObjectNode();
              either
                  .putArray("anyOf")
                  .add(one)
                  .addObject()
                  .put("type", "array")
                  .set("items", context.createDefinition(field.getContainerItemType()));
              return new CustomPropertyDefinition(either);
            });
    return new SchemaGenerator(config.build());
  }

  /** YAML leaves quotes out, so a number or a boolean is text too. */
  private static @Nullable CustomDefinition scalar(ResolvedType resolved) {
    Class<?> type = resolved.getErasedType();
    ObjectNode schema = JSON.createObjectNode();
    if (type == String.class) {
      schema.putArray("type").add("string").add("number").add("boolean");
    } else if (type.isEnum()) {
      Stream.of(type.getEnumConstants())
          .map(constant -> constant.toString().toLowerCase(Locale.ROOT))
          .forEach(schema.putArray("enum")::add);
    } else if (type == JsonNode.class) {
      schema.put("additionalProperties", true);
    } else {
      return null;
    }
    return new CustomDefinition(schema, /* meantToBeInline= */ true);
  }

  private static boolean isRequired(FieldScope field) {
    RecordComponent component = component(field);
    if (component.getAnnotatedType().isAnnotationPresent(Nullable.class)
        || component.getType() == Optional.class) {
      return false;
    }
    boolean mayBeEmpty =
        (component.getType() == List.class || component.getType() == Map.class)
            && component.getDeclaringRecord() != TestFile.class;
    return mayBeEmpty
        ? limit(field, Setting::min) != null
        : setting(field).map(Setting::value).orElse("").isEmpty();
  }

  private static void addSetting(ObjectNode node, FieldScope field) {
    String value = setting(field).map(Setting::value).orElse("");
    if (component(field).getType() == boolean.class) {
      node.put("default", Boolean.parseBoolean(value));
    } else if (!value.isEmpty()) {
      node.put("default", value);
    }
    setting(field)
        .map(Setting::example)
        .filter(text -> !text.isEmpty())
        .ifPresent(text -> node.putArray("examples").add(text.replaceAll("^'|'$", "")));
  }

  private static @Nullable Integer limit(FieldScope field, Function<Setting, String> limit) {
    return setting(field)
        .map(limit)
        .filter(text -> !text.isEmpty())
        .map(Integer::valueOf)
        .orElse(null);
  }

  private static Optional<Setting> setting(FieldScope field) {
    return Optional.ofNullable(component(field).getAnnotation(Setting.class))
        .filter(_ -> !field.isFakeContainerItemScope());
  }

  private static RecordComponent component(FieldScope field) {
    return Stream.of(field.getRawMember().getDeclaringClass().getRecordComponents())
        .filter(component -> component.getName().equals(field.getDeclaredName()))
        .findFirst()
        .orElseThrow();
  }

  private static String print(ObjectNode schema) {
    return schema.toPrettyString() + "\n";
  }
}
