package dev.hookline.standalone.traffic;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.cli.send.GitHubExample;
import dev.hookline.standalone.servers.npm.NpmPackage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads GitHub's public example payloads from {@code @octokit/webhooks-examples} (MIT). */
public final class GitHubExampleReader {

  private GitHubExampleReader() {}

  /** Reads all examples, always in the same order. Downloads them first if they are not cached. */
  public static List<GitHubExample> readAll() {
    Path index = NpmPackage.OCTOKIT_WEBHOOKS_EXAMPLES.fetch().resolve("api.github.com/index.json");
    List<GitHubExample> examples = new ArrayList<>();
    try {
      for (JsonNode event : new ObjectMapper().readTree(index.toFile())) {
        for (JsonNode body : event.get("examples")) {
          examples.add(new GitHubExample(event.get("name").textValue(), body.toString()));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read GitHub's examples", e);
    }
    return examples;
  }
}
