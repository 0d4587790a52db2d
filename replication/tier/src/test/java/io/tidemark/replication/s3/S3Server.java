package io.tidemark.replication.s3;

import java.net.URI;
import java.util.List;
import org.gaul.s3proxy.S3Proxy;
import org.gaul.s3proxy.auth.AuthenticationType;
import org.gaul.s3proxy.nio2blob.TransientNio2BlobStore;
import software.amazon.awssdk.services.s3.model.S3Object;

/** A server on this machine that speaks S3's protocol and keeps objects in memory. */
final class S3Server implements AutoCloseable {
    static final String BUCKET = "segments";

    private final TransientNio2BlobStore blobs = new TransientNio2BlobStore();
    private final S3Proxy proxy;

    S3Server() throws Exception {
        blobs.createContainer(BUCKET);
        proxy = S3Proxy.builder().blobStore(blobs).endpoint(URI.create("http://127.0.0.1:0"))
                .awsAuthentication(AuthenticationType.AWS_V4, TestClients.USER, TestClients.PASSWORD)
                .stopTimeout(0).build();
        proxy.start();
    }

    URI endpoint() {
        return URI.create("http://127.0.0.1:" + proxy.getPort());
    }

    List<String> names() {
        return blobs.list(BUCKET).contents().stream().map(S3Object::key).toList();
    }

    /** How many uploads in parts were neither completed nor aborted. */
    int openUploads() {
        return blobs.listMultipartUploads(BUCKET).size();
    }

    @Override
    public void close() {
        try {
            proxy.stop();
        } catch (Exception e) {
            throw new IllegalStateException("the server of the test does not stop", e);
        }
        blobs.close();
    }
}
