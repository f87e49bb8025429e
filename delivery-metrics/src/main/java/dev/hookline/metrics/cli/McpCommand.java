package dev.hookline.metrics.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.cli.command.InstallationCommand;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.panels.ParameterException;
import dev.hookline.reports.api.ReadOperation;
import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.json.jackson2.JacksonMcpJsonMapper;
import io.modelcontextprotocol.server.McpServer;
import io.modelcontextprotocol.server.McpServerFeatures.SyncToolSpecification;
import io.modelcontextprotocol.server.McpSyncServer;
import io.modelcontextprotocol.spec.McpSchema.CallToolRequest;
import io.modelcontextprotocol.spec.McpSchema.CallToolResult;
import io.modelcontextprotocol.spec.McpSchema.Tool;
import io.modelcontextprotocol.spec.McpSchema.ToolAnnotations;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The {@code hookline mcp} command, which serves the read API over the Model Context Protocol. */
@Command(
    name = "mcp",
    description = "Serve the metrics and findings to a coding agent.",
    footer = {
      "",
      "The command is a Model Context Protocol server on stdin and stdout. See"
          + " delivery-metrics/docs/api.md."
    })
public final class McpCommand extends InstallationCommand {

  @Spec private CommandSpec command;

  @Override
  public Integer call() throws InterruptedException {
    McpJsonMapper mapper = new JacksonMcpJsonMapper(new ObjectMapper());
    McpStdio stdio = new McpStdio(mapper, context.out());
    McpSyncServer server =
        McpServer.sync(stdio)
            .serverInfo("hookline", command.root().version()[0].replace("hookline ", ""))
            // Handle one call at a time, so that an agent cannot flood ClickHouse.
            .immediateExecution(true)
            .tools(
                Stream.of(ReadOperation.values())
                    .map(operation -> tool(operation, mapper))
                    .toList())
            .build();
    stdio.awaitClosed();
    server.closeGracefully();
    return ExitCode.OK;
  }

  private SyncToolSpecification tool(ReadOperation operation, McpJsonMapper mapper) {
    ObjectNode schema = JsonNodeFactory.instance.objectNode().put("type", "object");
    ObjectNode properties = schema.putObject("properties");
    ArrayNode required = schema.putArray("required");
    for (JsonNode parameter : operation.parameters().values()) {
      String name = parameter.get("name").asText();
      properties
          .putObject(name)
          .put("type", "string")
          .set("description", parameter.get("description"));
      if (parameter.path("required").asBoolean()) {
        required.add(name);
      }
    }
    Tool tool =
        Tool.builder(operation.id(), mapper, schema.toString())
            .description(operation.description())
            .annotations(
                new ToolAnnotations(null, /* readOnlyHint= */ true, null, null, null, null))
            .build();
    return new SyncToolSpecification(tool, (exchange, request) -> answer(operation, request));
  }

  /**
   * Answers one tool call. The installation's settings are loaded for each call, so that Hookline
   * may be started later than the MCP client.
   */
  private CallToolResult answer(ReadOperation operation, CallToolRequest request) {
    Map<String, String> arguments = new HashMap<>();
    if (request.arguments() != null) {
      request
          .arguments()
          .forEach((name, value) -> arguments.put(name, value == null ? "" : value.toString()));
    }
    try {
      JsonNode answer = operation.answer(loadInstallation().analyst(), arguments);
      return CallToolResult.builder().addTextContent(answer.toString()).build();
    } catch (ParameterException | HooklineException e) {
      return CallToolResult.builder().addTextContent(e.getMessage()).isError(true).build();
    }
  }
}
