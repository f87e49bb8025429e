package dev.hookline.facts.catalog;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * The built-in patterns and word lists from {@code defaults.yaml}. An organisation's catalog takes
 * precedence over them.
 */
public final class CatalogDefaults {

  /** The text of {@code defaults.yaml}, including its comments. */
  public static final String YAML = readFile();

  static final Section ROOT = parse();

  /** The words after a version that make it a pre-release, in lower case. */
  public static final List<String> PRE_RELEASE_WORDS = ROOT.lowerCase("pre_releases");

  /** The logins of well-known coding agents, in lower case and without the suffix {@code [bot]}. */
  public static final List<String> AGENTS = ROOT.lowerCase("agents");

  /**
   * The logins of bots that run under ordinary user accounts, which the provider does not flag as
   * bots. The {@code v_accounts} view has a copy of this list.
   */
  public static final Patterns BOT_LOGINS = ROOT.patterns("bot_logins");

  /**
   * The names of standards, such as {@code UTF} in {@code UTF-8}, which must not be mistaken for
   * Jira project keys.
   */
  public static final List<String> STANDARDS = ROOT.texts("standards");

  /** Workflow and job names that suggest a deployment. They are used only for setup hints. */
  public static final Patterns DEPLOYING_WORKFLOWS = ROOT.section("hints").patterns("workflows");

  /** Issue types and labels that suggest an incident. They are used only for setup hints. */
  public static final Patterns INCIDENT_WORDS = ROOT.section("hints").patterns("incidents");

  /**
   * Alert names that suggest an alert about the monitoring itself. They are used only for setup
   * hints.
   */
  public static final Patterns MONITORING_ALERTS = ROOT.section("hints").patterns("alerts");

  /**
   * Names of Prometheus exporters, which report the metrics of other services. They are used only
   * for setup hints.
   */
  public static final Patterns EXPORTERS = ROOT.section("hints").patterns("exporters");

  /**
   * Words such as {@code review} that suggest a non-production environment, but are also common in
   * product names. The default patterns for these words are not applied to an alert's {@code
   * namespace} label, because a namespace is often named after a product.
   */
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
