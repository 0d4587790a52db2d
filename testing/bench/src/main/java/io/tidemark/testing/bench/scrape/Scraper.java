package io.tidemark.testing.bench.scrape;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;

/** Reads a node's metrics, as Prometheus does. Used by one thread at a time. */
final class Scraper {
    /** One scrape. */
    record Scrape(double ms, int bytes) {}

    private final URI page;
    private final byte[] buffer = new byte[1 << 16];

    Scraper(int port) {
        page = URI.create("http://127.0.0.1:" + port + "/metrics");
    }

    /** Reads the page once. */
    Scrape scrape() throws IOException {
        long begin = System.nanoTime();
        HttpURLConnection connection = (HttpURLConnection) page.toURL().openConnection();
        int bytes = 0;
        try (InputStream in = connection.getInputStream()) {
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer))
                bytes += read;
        }
        return new Scrape((System.nanoTime() - begin) / 1e6, bytes);
    }
}
