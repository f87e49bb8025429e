package dev.hookline.bench.sink;

import com.clickhouse.client.api.Client;
import com.clickhouse.client.api.ClientFaultCause;
import com.clickhouse.client.api.DataStreamWriter;
import com.clickhouse.client.api.insert.InsertSettings;
import com.clickhouse.data.ClickHouseFormat;
import dev.hookline.sink.clickhouse.internal.settings.ReservedSettings;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.ExecutionException;

/**
 * Inserts sealed blocks with ClickHouse's Java client (client-v2) and the sink's settings.
 * Thread-safe.
 */
public final class BareInserter implements AutoCloseable {

  private final Client client;

  /** Creates a client that inserts into the given database. */
  public BareInserter(String url, String password, String database) {
    this.client =
        new Client.Builder()
            .addEndpoint(url)
            .setUsername(EmbeddedClickHouse.WRITER)
            .setPassword(password)
            .setDefaultDatabase(database)
            .setMaxRetries(0)
            .retryOnFailures(ClientFaultCause.None)
            .compressClientRequest(false)
            .compressServerResponse(false)
            .useAsyncRequests(false)
            .build();
  }

  /** Inserts one LZ4 frame of RowBinaryWithNamesAndTypes, and waits for the response. */
  public void insert(String table, String token, byte[] frame)
      throws InterruptedException, IOException {
    InsertSettings settings = new InsertSettings();
    ReservedSettings.sent().forEach(settings::serverSetting);
    settings.serverSetting(ReservedSettings.DEDUPLICATE_INSERT, "enable");
    settings.setDeduplicationToken(token).appCompressedData(true, "lz4");
    DataStreamWriter bytes =
        new DataStreamWriter() {
          @Override
          public void onOutput(OutputStream out) throws IOException {
            out.write(frame);
            out.close();
          }

          @Override
          public void onRetry() {
            // onOutput has no state.
          }
        };
    try {
      client
          .insert(table, bytes, ClickHouseFormat.RowBinaryWithNamesAndTypes, settings)
          .get()
          .close();
    } catch (ExecutionException e) {
      throw new IOException("cannot insert into " + table, e);
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
