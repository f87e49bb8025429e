package dev.hookline.facts.catalog;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;

/** The file defaults.yaml: what Hookline assumes that words mean, unless a catalog says more. */
public final class CatalogDefaults {

  /** The file's text, with its comments. */
  public static final String YAML = readFile();

  static final Section ROOT = parse();

  /** The words after a version that make it a pre-release, in lower case. */
  public static final List<String> PRE_RELEASE_WORDS = ROOT.lowerCase("pre_releases");

  /** The logins of well-known coding agents, in lower case and without the suffix {@code [bot]}. */
  public static final List<String> AGENTS = ROOT.lowerCase("agents");

  /** The logins of bots that have ordinary accounts. The view v_accounts repeats them. */
  public static final Patterns BOT_LOGINS = ROOT.patterns("bot_logins");

  /** The names of standards, such as UTF in UTF-8. They look like the keys of Jira projects. */
  public static final List<String> STANDARDS = ROOT.texts("standards");

  /** The names of workflows and jobs that sound as if they deploy. No rule uses them. */
  public static final Patterns DEPLOYING_WORKFLOWS = ROOT.section("hints").patterns("workflows");

  /** The types and labels of issues that sound like incidents. No rule uses them. */
  public static final Patterns INCIDENT_WORDS = ROOT.section("hints").patterns("incidents");

  /** The names of alerts that sound as if they are about the monitoring. No rule uses them. */
  public static final Patterns MONITORING_ALERTS = ROOT.section("hints").patterns("alerts");

  /** The names of programs that report the metrics of other services. No rule uses them. */
  public static final Patterns EXPORTERS = ROOT.section("hints").patterns("exporters");

  /** The words that say nothing about the environment if a namespace has them. */
  public static final List<String> PRODUCT_WORDS = ROOT.texts("product_words");

  private CatalogDefaults() {}

  private static Section parse() {
    try {
      return Section.of(
          "", new YAMLMapper().readValue(YAML, Object.class), /* checksPatterns= */ true);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String readFile() {
    try (InputStream in = CatalogDefaults.class.getResourceAsStream("defaults.yaml")) {
      return new String(requireNonNull(in).readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
