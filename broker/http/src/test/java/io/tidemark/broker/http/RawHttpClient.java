package io.tidemark.broker.http;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sends text as it is, and parses responses. */
final class RawHttpClient implements AutoCloseable {
    private static final int PATIENCE_MS = 30_000;

    record Response(int status, String head, String body) {}

    private final Socket socket;

    RawHttpClient(Socket socket) throws IOException {
        this.socket = socket;
        socket.setSoTimeout(PATIENCE_MS);
    }

    /** Sends each character as one byte, and each line end as CRLF. */
    RawHttpClient send(String text) throws IOException {
        socket.getOutputStream().write(text.replace("\n", "\r\n").getBytes(StandardCharsets.ISO_8859_1));
        return this;
    }

    Response get(String target, String... headers) throws IOException {
        return send(Stream.of(headers).map(each -> each + "\n")
                .collect(Collectors.joining("", "GET " + target + " HTTP/1.1\n", "\n"))).read();
    }

    Response read() throws IOException {
        String head = readHead();
        int length = Integer.parseInt(head.replaceFirst("(?s).*Content-Length: (\\d+).*", "$1"));
        return new Response(Integer.parseInt(head.split(" ", 3)[1]), head,
                new String(socket.getInputStream().readNBytes(length), StandardCharsets.UTF_8));
    }

    String readHead() throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0)
            head.append((char) in.readUnsignedByte());
        return head.toString();
    }

    /** Returns all that follows, until the server ends its output. */
    String readRest() throws IOException {
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8).replace("\r\n",
                "\n");
    }

    boolean isClosedByServer() throws IOException {
        return socket.getInputStream().read() < 0;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
