package io.tidemark.testing.bench.checker;

import io.tidemark.cli.verify.history.HistoryClient;
import io.tidemark.cli.verify.history.HistoryReader;
import io.tidemark.cli.verify.history.HistoryWriter;
import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationResult;
import io.tidemark.cli.verify.history.OperationStep;
import io.tidemark.cli.verify.history.OperationStep.Polled;
import io.tidemark.cli.verify.history.OperationStep.Sent;
import io.tidemark.cli.verify.history.ReadRecordList;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Writes the history of a faultless run, in the files of several processes: of ten operations six send a record, one is
 * a transaction that sends four and reads, and three read what follows.
 */
final class HistoryFilling {
    private static final int PROCESSES = 4;
    private static final int CLIENTS = 40;
    private static final int PARTITIONS = 50;
    private static final int SENDS_OF_TRANSACTION = 4;
    private static final int MAX_POLLED = 8;
    private static final int MAX_FINAL_READ = 1_000_000;
    private static final String TOPIC = "orders";

    /** The records of a partition by offset, and -1 for the marker of a transaction. */
    private static final class Log {
        private long[] values = new long[1 << 10];
        private int size;

        int append(long value) {
            if (size == values.length)
                values = Arrays.copyOf(values, 2 * size);
            values[size] = value;
            return size++;
        }
    }

    /** Does not write each line at once, as nobody kills this process. */
    private static final class LazyWriter extends BufferedWriter {
        LazyWriter(Writer out) {
            super(out, 1 << 16);
        }

        @Override
        public void flush() {}
    }

    /** A client with its process, and its positions in all partitions. */
    private static final class Client {
        private final HistoryClient description;
        private final HistoryWriter process;
        private final int[] positions = new int[PARTITIONS];

        Client(HistoryClient description, HistoryWriter process) {
            this.description = description;
            this.process = process;
        }

        void run(OperationKind kind, List<OperationStep> known, List<OperationStep> steps) {
            process.end(process.begin(description.number(), kind, "", known), OperationResult.OK, "", steps);
        }
    }

    private final SplittableRandom random = new SplittableRandom(42);
    private final List<Client> clients = new ArrayList<>();
    private final Log[] logs = new Log[PARTITIONS];
    private final long[] nextValues = new long[CLIENTS];

    private HistoryFilling(List<HistoryWriter> processes) {
        for (int i = 0; i < CLIENTS; i++) {
            HistoryClient client = new HistoryClient("client-" + i, i, true, -1, true, "");
            HistoryWriter process = processes.get(i % PROCESSES);
            process.client(client);
            clients.add(new Client(client, process));
            nextValues[i] = (long) i << HistoryClient.VALUE_BITS;
        }
        for (int i = 0; i < PARTITIONS; i++)
            logs[i] = new Log();
    }

    static void write(Path directory, int operations) throws IOException {
        List<HistoryWriter> processes = new ArrayList<>();
        try {
            for (int i = 0; i < PROCESSES; i++)
                processes.add(new HistoryWriter(
                        new LazyWriter(
                                Files.newBufferedWriter(directory.resolve(i + HistoryReader.FILE_SUFFIX)))));
            HistoryFilling filling = new HistoryFilling(processes);
            for (int i = 0; i < operations; i++)
                filling.runOne();
            filling.readAll();
        } finally {
            for (HistoryWriter each : processes)
                each.close();
        }
    }

    private void runOne() {
        Client client = clients.get(random.nextInt(CLIENTS));
        int dice = random.nextInt(10);
        if (dice < 6)
            send(client);
        else if (dice < 9)
            client.run(OperationKind.POLL, List.of(),
                    List.of(poll(client, MAX_POLLED, random.nextInt(PARTITIONS))));
        else
            runTransaction(client);
    }

    private void send(Client client) {
        Sent sent = plan(client);
        client.run(OperationKind.SEND, List.of(sent), List.of(place(sent)));
    }

    private void runTransaction(Client client) {
        Polled polled = poll(client, MAX_POLLED, random.nextInt(PARTITIONS));
        List<OperationStep> planned = new ArrayList<>();
        List<OperationStep> steps = new ArrayList<>(List.of(polled));
        for (int i = 0; i < SENDS_OF_TRANSACTION; i++) {
            Sent sent = plan(client);
            planned.add(sent);
            steps.add(place(sent));
        }
        planned.forEach(each -> logs[each.partition()].append(-1));
        client.run(OperationKind.TRANSACTION, planned, steps);
    }

    private Sent plan(Client client) {
        long value = nextValues[client.description.number()]++;
        return new Sent(TOPIC, random.nextInt(PARTITIONS), value, OperationStep.UNKNOWN_OFFSET);
    }

    private Sent place(Sent sent) {
        return new Sent(TOPIC, sent.partition(), sent.value(), logs[sent.partition()].append(sent.value()));
    }

    private Polled poll(Client client, int most, int partition) {
        ReadRecordList records = new ReadRecordList();
        Log log = logs[partition];
        int position = client.positions[partition];
        for (; position < log.size && records.size() < most; position++) {
            if (log.values[position] >= 0)
                records.add(position, log.values[position]);
        }
        client.positions[partition] = position;
        return new Polled(TOPIC, partition, records);
    }

    private void readAll() {
        Client reader = clients.getFirst();
        for (int i = 0; i < PARTITIONS; i++) {
            reader.positions[i] = 0;
            reader.run(OperationKind.FINAL_READ, List.of(), List.of(poll(reader, MAX_FINAL_READ, i)));
        }
    }
}
