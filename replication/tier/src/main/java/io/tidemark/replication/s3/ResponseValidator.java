package io.tidemark.replication.s3;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.core.SdkRequest;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.services.s3.model.DeleteObjectsRequest;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;

/**
 * Checks the body of a response for what Amazon's client does not pass on. With status 200, that client parses an empty
 * body or an error document as a result without fields, which for a deletion means success. It also reads a document of
 * any size into memory.
 */
final class ResponseValidator implements ExecutionInterceptor {
    /** A page of a listing with the longest names has less than 2 MiB. */
    static final int MAX_DOCUMENT_BYTES = 16 << 20;

    private static final int CONFLICT = 409;
    private static final Pattern ROOT_ELEMENT = Pattern.compile("<(?:\\w{1,64}:)?(\\w{1,64})");
    private static final Pattern ERROR_CODE = Pattern.compile("<Code>([\\w.]{1,64})</Code>");

    @Override
    public Optional<InputStream> modifyHttpResponseContent(Context.ModifyHttpResponse context,
            ExecutionAttributes attributes) {
        boolean isSuccess = context.httpResponse().isSuccessful();
        if (isSuccess && context.request() instanceof GetObjectRequest)
            return context.responseBody();
        Optional<byte[]> document = context.responseBody().map(ResponseValidator::read);
        if (isConflictOfConditionalWrite(context))
            throw RetryableException
                    .create("a conditional write conflicts with another request, HTTP status 409");
        if (isSuccess)
            validate(context.request(),
                    document.map(bytes -> new String(bytes, StandardCharsets.ISO_8859_1)).orElse(""));
        return document.map(ByteArrayInputStream::new);
    }

    /** The other request may fail or be a deletion, so only a retry shows whether the name is taken. */
    private static boolean isConflictOfConditionalWrite(Context.ModifyHttpResponse context) {
        return context.httpResponse().statusCode() == CONFLICT
                && context.request() instanceof PutObjectRequest put && put.ifNoneMatch() != null;
    }

    private static byte[] read(InputStream body) {
        try (body) {
            byte[] bytes = body.readNBytes(MAX_DOCUMENT_BYTES + 1);
            if (bytes.length > MAX_DOCUMENT_BYTES)
                throw new InvalidResponseException("it has more than " + MAX_DOCUMENT_BYTES + " bytes");
            return bytes;
        } catch (IOException e) {
            throw RetryableException.create("the response broke off", e);
        }
    }

    /** S3 reports an error that occurs after it has sent the status in the body, and expects a retry. */
    private static void validate(SdkRequest request, String document) {
        String root = first(ROOT_ELEMENT, document).orElse("");
        if (root.equals("Error"))
            throw retryable("a success with the error " + first(ERROR_CODE, document).orElse("document"));
        if (request instanceof DeleteObjectsRequest && !root.startsWith("Delete"))
            throw retryable("it does not confirm the deletion");
    }

    private static Optional<String> first(Pattern pattern, String document) {
        Matcher found = pattern.matcher(document);
        return found.find() ? Optional.of(found.group(1)) : Optional.empty();
    }

    private static RetryableException retryable(String reason) {
        return RetryableException.create(reason, new InvalidResponseException(reason));
    }
}
