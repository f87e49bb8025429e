package dev.hookline.kubernetes;

import static dev.hookline.kubernetes.Manifests.ROOT;
import static dev.hookline.kubernetes.Manifests.YAML;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.cli.deployment.Target;
import dev.hookline.console.ConsoleConfig;
import dev.hookline.contract.settings.Settings;
import dev.hookline.gateway.GatewayConfig;
import dev.hookline.jobs.JobConfig;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.kubernetes.operator.api.FlinkDeployment;
import org.apache.flink.kubernetes.operator.config.FlinkConfigManager;
import org.apache.flink.kubernetes.operator.validation.DefaultValidator;
import org.apache.flink.util.TimeUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks ops/kubernetes without a cluster, and shows by planted mistakes that each check can fail.
 */
class ManifestsTest {

  private static final List<Class<? extends HasMetadata>> MODELS =
      List.of(
          ConfigMap.class,
          Deployment.class,
          FlinkDeployment.class,
          HorizontalPodAutoscaler.class,
          PersistentVolumeClaim.class,
          PodDisruptionBudget.class,
          Role.class,
          RoleBinding.class,
          Secret.class,
          Service.class,
          ServiceAccount.class);

  @TempDir private Path temp;
  private Manifests manifests;

  @Test
  void theManifestsPassEveryCheck() throws IOException {
    manifests = new Manifests(text -> text);
    checkAll();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      readinessProbe            | readynessProbe           | Unrecognized field "readynessProbe"
      upgradeMode               | upgrademode              | Unrecognized field "upgrademode"
      checkpointing.savepoint-  | checkpointing.other-     | could not be upgraded with savepoint
      Mode: savepoint           | Mode: stateless          | upgradeMode
      rollback.enabled: "false" | rollback.enabled: "true" | rollback.enabled
      claimName: hookline-job   | claimName: other         | no PersistentVolumeClaim other
      targetPort: admin         | targetPort: metrics      | ports of the pod
      usrlib/flink-jobs         | lib/flink-jobs           | jarURI
      key: writer-password      | key: writer              | keys of the Secret
      name: HOOKLINE_CONSOLE_   | name: CONSOLE_           | HOOKLINE_CONSOLE_PASSWORD
      PeriodSeconds: 45         | PeriodSeconds: 20        | grace period
      """)
  void aMistakeIsFound(String right, String wrong, String message) throws IOException {
    manifests = new Manifests(text -> text.replace(right, wrong));
    assertThatThrownBy(this::checkAll).hasMessageContaining(message);
  }

  private void checkAll() throws IOException {
    checkModels();
    checkExactness();
    checkReferences();
    checkJobImage();
    checkSettings();
  }

  private void checkModels() throws IOException {
    for (JsonNode object : manifests.all()) {
      String kind = object.get("kind").asText();
      Class<? extends HasMetadata> model =
          MODELS.stream()
              .filter(type -> type.getSimpleName().equals(kind))
              .findFirst()
              .orElseThrow(() -> new AssertionError("add " + kind + " to MODELS"));
      assertThat(object.get("apiVersion").asText())
          .isEqualTo(HasMetadata.getApiVersion(model).replaceFirst("^/", ""));
      if (model == FlinkDeployment.class) {
        validate(object.deepCopy());
      } else {
        YAML.treeToValue(object, model);
      }
    }
  }

  /**
   * This release of the validator predates Flink 2, so it gets the version and two keys of Flink 1.
   */
  private static void validate(ObjectNode job) throws IOException {
    job.withObject("/metadata").put("namespace", "hookline");
    job.withObject("/spec").put("flinkVersion", "v1_18");
    String text =
        job.toString()
            .replace("execution.checkpointing.dir", "state.checkpoints.dir")
            .replace("execution.checkpointing.savepoint-dir", "state.savepoints.dir");
    var validator = new DefaultValidator(new FlinkConfigManager(new Configuration()));
    assertThat(validator.validateDeployment(YAML.readValue(text, FlinkDeployment.class))).isEmpty();
  }

  private void checkExactness() throws IOException {
    JsonNode job = manifests.job().at("/spec/job");
    assertThat(job.path("upgradeMode").asText()).as("upgradeMode").isEqualTo("savepoint");
    assertThat(job.path("allowNonRestoredState").asBoolean()).as("allowNonRestoredState").isFalse();
    Map<String, String> flink = strings(manifests.job().at("/spec/flinkConfiguration"));
    assertThat(flink)
        .containsEntry("high-availability.type", "kubernetes")
        .containsEntry("kubernetes.operator.deployment.rollback.enabled", "false")
        .containsEntry("kubernetes.operator.job.restart.failed", "false")
        .containsEntry("kubernetes.operator.cluster.health-check.enabled", "false")
        .containsEntry("restart-strategy.type", "exponential-delay")
        .doesNotContainKey("restart-strategy.exponential-delay.attempts-before-reset-backoff");
    String local =
        Files.readString(
            ROOT.resolve("dev-stack/src/main/resources/dev/hookline/devstack/flink/config.yaml"));
    strings(YAML.readTree(local.replaceAll("[{}]", "")).requiredAt("/execution/checkpointing"))
        .forEach(
            (key, value) ->
                assertThat(flink).containsEntry("execution.checkpointing." + key, value));
  }

  private void checkReferences() {
    manifests.get("ServiceAccount", manifests.job().at("/spec/serviceAccount").asText());
    manifests
        .job()
        .findValuesAsText("claimName")
        .forEach(name -> manifests.get("PersistentVolumeClaim", name));
    for (JsonNode binding : manifests.all("RoleBinding")) {
      manifests.resolve("Role", binding.get("roleRef"));
      binding.get("subjects").forEach(subject -> manifests.resolve("ServiceAccount", subject));
    }
    for (JsonNode autoscaler : manifests.all("HorizontalPodAutoscaler")) {
      manifests.resolve("Deployment", autoscaler.at("/spec/scaleTargetRef"));
    }
    for (JsonNode object : manifests.all()) {
      object.findValues("matchLabels").forEach(this::selectedPod);
    }
    for (JsonNode service : manifests.all("Service")) {
      JsonNode pod = selectedPod(service.at("/spec/selector"));
      assertThat(pod.findValue("ports").findValuesAsText("name"))
          .as("ports of the pod")
          .containsAll(service.findValuesAsText("targetPort"))
          .containsAll(pod.findValuesAsText("port"));
    }
  }

  private JsonNode selectedPod(JsonNode labels) {
    return manifests.all("Deployment").stream()
        .map(deployment -> deployment.at("/spec/template"))
        .filter(pod -> pod.at("/metadata/labels").equals(labels))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no pod has the labels " + labels));
  }

  private void checkJobImage() throws IOException {
    JsonNode spec = manifests.job().get("spec");
    Path jar = Path.of(spec.at("/job/jarURI").asText().replace("local://", ""));
    assertThat(Files.readString(ROOT.resolve("ops/images/Dockerfile")))
        .as("flinkVersion")
        .contains(
            "FROM flink:" + spec.get("flinkVersion").asText().substring(1).replace('_', '.') + ".")
        .as("jarURI")
        .contains("/" + jar.getFileName() + " " + jar.getParent() + "/\n");
    assertThat(Files.readString(ROOT.resolve("ops/images/start-flink")))
        .contains("--job-classname " + spec.at("/job/entryClass").asText() + " ");
  }

  private void checkSettings() throws IOException {
    JsonNode pod = manifests.pod("hookline-gateway");
    GatewayConfig gateway = load(pod, pod.at("/containers/0"), "gateway.yaml", GatewayConfig.class);
    assertThat(gateway.redis()).as("several gateways need Redis").isPresent();
    assertThat(pod.findValues("containerPort"))
        .map(JsonNode::asInt)
        .containsExactly(gateway.listen().getPort(), gateway.admin().getPort());
    // Gateway.close waits 1 s longer than the deadline, then up to 5 s for its clients.
    long drain = gateway.limits().requestTimeout().toSeconds() + 6;
    assertThat(pod.path("terminationGracePeriodSeconds").asLong())
        .as("grace period")
        .isGreaterThan(pod.findValue("preStop").at("/exec/command/1").asLong() + drain);

    pod = manifests.pod("hookline-console");
    ConsoleConfig console = load(pod, pod.at("/containers/0"), "console.yaml", ConsoleConfig.class);
    assertThat(pod.findValue("containerPort").asInt()).isEqualTo(console.listen().getPort());
    assertThat(manifests.get("Service", console.admin().getHost()).findValue("port").asInt())
        .isEqualTo(console.admin().getPort());
    JsonNode job = manifests.job();
    assertThat(console.flink()).hasHost(job.at("/metadata/name").asText() + "-rest");

    pod = job.at("/spec/podTemplate/spec");
    load(pod, pod.at("/containers/0"), "job.yaml", JobConfig.class)
        .validateCheckpointTimeout(
            TimeUtils.parseDuration(job.findValue("execution.checkpointing.timeout").asText()));
    load(
        pod,
        job.at("/spec/jobManager/podTemplate/spec/initContainers/0"),
        "target.yaml",
        Target.class);
  }

  /** Loads settings with only the files and variables that the container gets. */
  private <T extends Record> T load(JsonNode pod, JsonNode container, String file, Class<T> type)
      throws IOException {
    assertThat(pod.path("enableServiceLinks").asBoolean(true)).as("enableServiceLinks").isFalse();
    assertThat(pod.get("volumes"))
        .map(volume -> volume.get("name").asText())
        .containsAll(container.get("volumeMounts").findValuesAsText("name"));
    assertThat(container.get("volumeMounts"))
        .contains(YAML.readTree("{name: settings, mountPath: /etc/hookline}"));
    Path folder = Files.createTempDirectory(temp, "settings");
    JsonNode files = manifests.resolve("ConfigMap", pod.findValue("configMap")).get("data");
    Files.writeString(folder.resolve(file), files.required(file).asText());
    for (JsonNode source : pod.findValues("secret")) {
      for (JsonNode item : source.get("items")) {
        Files.writeString(
            folder.resolve(item.get("path").asText()), secret(source, item.get("key")));
      }
    }
    Map<String, String> environment =
        strings(manifests.resolve("ConfigMap", container.findValue("configMapRef")).get("data"));
    for (JsonNode variable : container.get("env")) {
      JsonNode source = variable.findValue("secretKeyRef");
      environment.put(
          variable.get("name").asText(),
          source == null ? variable.path("value").asText() : secret(source, source.get("key")));
    }
    return Settings.load(folder.resolve(file), type, environment);
  }

  private String secret(JsonNode reference, JsonNode key) {
    Map<String, String> values = strings(manifests.resolve("Secret", reference).get("stringData"));
    assertThat(values).as("keys of the Secret").containsKey(key.asText());
    String value = values.get(key.asText());
    return value.isEmpty() ? "filled-in-by-the-user" : value;
  }

  private static Map<String, String> strings(JsonNode object) {
    Map<String, String> values = new HashMap<>();
    object.properties().forEach(field -> values.put(field.getKey(), field.getValue().asText()));
    return values;
  }
}
