package dev.hookline.bench.gateway;

import dev.hookline.bench.Benchmark;
import dev.hookline.bench.DeliveryFactory;
import dev.hookline.clients.HooklineException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.KafkaProducer;

/**
 * Writes records with a plain Kafka producer, as a baseline for the gateway. Latency is measured
 * from the time at which a record was scheduled to be sent.
 */
final class ProducerLoad implements LoadGenerator {

  private final KafkaProducer<byte[], byte[]> producer;
  private final DeliveryFactory deliveries;

  ProducerLoad(KafkaProducer<byte[], byte[]> producer, DeliveryFactory deliveries) {
    this.producer = producer;
    this.deliveries = deliveries;
  }

  @Override
  public Result run(double perSecond, int seconds) throws InterruptedException {
    Semaphore inFlight = new Semaphore(MAX_IN_FLIGHT);
    List<Double> latencyMillis = new ArrayList<>(); // only the producer's thread adds to it
    AtomicReference<Exception> failure = new AtomicReference<>();
    long start = System.nanoTime();
    for (int number = 0; Benchmark.secondsSince(start) < seconds; number++) {
      long due = start + (long) (number * 1e9 / perSecond);
      while (due - System.nanoTime() > 0) {
        LockSupport.parkNanos(due - System.nanoTime());
      }
      inFlight.acquire(); // the producer's delivery timeout bounds each wait
      var unused =
          producer.send(
              deliveries.record(number),
              (metadata, error) -> {
                failure.compareAndSet(null, error);
                latencyMillis.add(Benchmark.secondsSince(due) * 1e3);
                inFlight.release();
              });
    }
    inFlight.acquire(MAX_IN_FLIGHT);
    if (failure.get() != null) {
      throw HooklineException.error("Kafka did not accept a record: " + failure.get());
    }
    int records = latencyMillis.size();
    return new Result(
        records, records / Benchmark.secondsSince(start), Benchmark.percentile(latencyMillis, 99));
  }
}
