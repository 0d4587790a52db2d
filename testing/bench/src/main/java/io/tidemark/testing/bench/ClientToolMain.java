package io.tidemark.testing.bench;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Runs the tools that its standard input names, one per line, until the input ends. Depends on the JDK only. */
final class ClientToolMain {
    /** Separates a tool's name and its arguments. */
    static final String SEPARATOR = "\t";

    /** The line that is printed after a tool has ended. */
    static final String END = "-- end of the tool --";

    private ClientToolMain() {}

    /** Takes no arguments. */
    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        BufferedReader commands = new BufferedReader(
                new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = commands.readLine(); line != null; line = commands.readLine()) {
            String[] fields = line.split(SEPARATOR, -1);
            Class.forName("org.apache.kafka.tools." + fields[0]).getMethod("main", String[].class)
                    .invoke(null, (Object) Arrays.copyOfRange(fields, 1, fields.length));
            System.out.println(END);
        }
    }
}
