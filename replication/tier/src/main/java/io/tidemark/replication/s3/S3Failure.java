package io.tidemark.replication.s3;

import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.InvalidAlgorithmParameterException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.ApiCallAttemptTimeoutException;
import software.amazon.awssdk.core.exception.ApiCallTimeoutException;
import software.amazon.awssdk.services.s3.model.S3Error;

/** Describes failures of Amazon's client to operators: one sentence with cause and remedy. */
record S3Failure(S3Connection connection, String bucket) {
    private static final String REGION_KEY = "remote.log.storage.s3.region";
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int FORBIDDEN = 403;
    private static final int UNAVAILABLE = 503;
    private static final int MAX_CHARS = 1_500;

    /** The client reports a lack of credentials as a list of texts, one for each source that it has tried. */
    private static final String NEXT_SOURCE = "(?:, |: \\[)(?=\\w+CredentialsProvider\\()";

    /** The text of a web identity or a profile that is configured, and has failed. */
    private static final Pattern FAILED_ROLE = Pattern
            .compile("(?s)(?:WebIdentityToken|Profile)\\w+\\((?>.*?\\): )"
                    + "(?!Either the environment variable|Profile file contained no credentials)(.+)");

    IOException describe(RuntimeException e) {
        String sentence = e instanceof AwsServiceException response ? ofResponse(response) : ofClient(e);
        return new IOException(
                oneLine(sentence.substring(0, 1).toUpperCase(Locale.ROOT) + sentence.substring(1)), e);
    }

    IOException ofDeletion(List<S3Error> errors, int count) {
        S3Error first = errors.getFirst();
        String remedy = "AccessDenied".equals(first.code())
                ? "permit the node's credentials to delete objects."
                : "check the log of " + store() + ".";
        return new IOException(oneLine(errors.size() + " of " + count + " objects in the bucket " + bucket
                + " were not deleted, such as " + first.key() + " (" + first.code() + ", " + first.message()
                + "): "
                + remedy));
    }

    /** A sentence quotes the store, whose text may have line breaks and any length. */
    private static String oneLine(String sentence) {
        return sentence.substring(0, Math.min(sentence.length(), MAX_CHARS)).replaceAll("\\p{Cc}", " ");
    }

    /** Returns the error code of a response; empty if it has none. */
    static String codeOf(AwsServiceException e) {
        return e.awsErrorDetails() == null || e.awsErrorDetails().errorCode() == null ? ""
                : e.awsErrorDetails().errorCode();
    }

    /**
     * Whether a connection broke during a request. A store may refuse one by its headers and close the connection while
     * the body is being sent, and Java's HTTP client then drops the response.
     */
    static boolean mayHideRefusal(RuntimeException e) {
        return causesOf(e).getLast() instanceof IOException cause && !(cause instanceof ConnectException
                || cause instanceof UnknownHostException || cause instanceof SocketTimeoutException);
    }

    private String ofResponse(AwsServiceException e) {
        if (e.awsErrorDetails() != null && "Sts".equals(e.awsErrorDetails().serviceName()))
            return ofRole(String.valueOf(e.getMessage()));
        String code = codeOf(e);
        return switch (code) {
            case "NoSuchBucket" -> "there is no bucket " + bucket + " in " + store()
                    + ": create it, or correct remote.log.storage.url.";
            case "InvalidAccessKeyId", "SignatureDoesNotMatch", "InvalidToken", "ExpiredToken" -> store()
                    + " refuses the node's credentials (" + code
                    + "): correct the access key and its secret.";
            case "PermanentRedirect", "AuthorizationHeaderMalformed", "IllegalLocationConstraintException" ->
                "the bucket " + bucket + " is in another region than the node's requests name: set "
                        + REGION_KEY
                        + regionOf(e) + ".";
            case "RequestTimeTooSkewed" ->
                "the node's clock differs from that of " + store() + ": synchronise it.";
            default -> ofStatus(e, code);
        };
    }

    private String ofStatus(AwsServiceException e, String code) {
        String detail = code.isEmpty() ? "HTTP status " + e.statusCode()
                : code + ", HTTP status " + e.statusCode();
        return switch (e.statusCode()) {
            case FORBIDDEN -> store() + " forbids access to the bucket " + bucket + " (" + detail
                    + "): permit the node's credentials to read, write, list and delete its objects.";
            case TOO_MANY_REQUESTS, UNAVAILABLE -> store() + " is overloaded or limits requests (" + detail
                    + "): if this lasts, give it more capacity or raise its limit.";
            default -> store() + " failed to serve a request (" + detail + "): check its log.";
        };
    }

    private static String regionOf(AwsServiceException e) {
        return e.awsErrorDetails().sdkHttpResponse().firstMatchingHeader("x-amz-bucket-region")
                .map(region -> " to " + region).orElse(" to the bucket's");
    }

    private String ofClient(RuntimeException e) {
        String message = String.valueOf(e.getMessage());
        if (message.startsWith("Unable to load credentials"))
            return ofCredentials(message);
        if (message.startsWith("Unable to load region"))
            return "the region of the bucket " + bucket + " is not known: set " + REGION_KEY + ".";
        if (e instanceof ApiCallTimeoutException || e instanceof ApiCallAttemptTimeoutException)
            return store() + " did not respond in time: check the network and the store.";
        return ofCause(e);
    }

    private String ofCredentials(String message) {
        return Stream.of(message.split(NEXT_SOURCE, -1)).map(FAILED_ROLE::matcher).filter(Matcher::matches)
                .findFirst().map(role -> ofRole(role.group(1)))
                .orElse("the node has no credentials for " + store()
                        + ": set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY in its environment,"
                        + " check that AWS_PROFILE names an existing profile, or give its machine a role.");
    }

    private String ofRole(String reason) {
        return "failed to get credentials for " + store() + " (" + reason
                + "): check the profile or the web identity token, the role's trust policy, and the connection to STS.";
    }

    private String ofCause(RuntimeException e) {
        List<Throwable> causes = causesOf(e);
        for (Throwable each : causes) {
            if (each instanceof SSLException tls && !(causes.getLast() instanceof SocketException
                    || causes.getLast() instanceof SocketTimeoutException))
                return ofTls(tls, causes.getLast());
        }
        return switch (causes.getLast()) {
            case InvalidResponseException invalid -> "invalid response from " + store() + " ("
                    + invalid.getMessage()
                    + "): if this lasts, check the store, any proxy before it, remote.log.storage.s3.endpoint and "
                    + "remote.log.storage.s3.path.style.access.";
            case ConnectException refused -> "no connection to " + store() + " (" + refused.getMessage()
                    + "): start it, or correct remote.log.storage.s3.endpoint.";
            case UnknownHostException unknown ->
                "the host of " + store() + " is not known (" + unknown.getMessage()
                        + "): correct remote.log.storage.s3.endpoint, or the node's name service.";
            case SocketTimeoutException silent -> store() + " did not respond in time (" + silent.getMessage()
                    + "): check the network and the store.";
            case Throwable other -> "a request to " + store() + " failed (" + other.getMessage()
                    + "): check the network and the store.";
        };
    }

    private String ofTls(SSLException tls, Throwable cause) {
        if (cause instanceof CertPathBuilderException || cause instanceof InvalidAlgorithmParameterException
                || (cause instanceof CertPathValidatorException
                        && String.valueOf(cause.getMessage()).contains("trust anchor")))
            return "the certificate of " + store()
                    + " is not signed by a trusted CA: import the CA with 'keytool "
                    + "-importcert -noprompt -file CA.pem -keystore FILE -storepass PASSWORD', and restart with "
                    + "TIDEMARK_OPTS=\"-Djavax.net.ssl.trustStore=FILE -Djavax.net.ssl.trustStorePassword=PASSWORD\".";
        if (cause instanceof CertificateExpiredException || cause instanceof CertificateNotYetValidException)
            return "the certificate of " + store() + " is not valid at this time (" + cause.getMessage()
                    + "): renew it, or correct the node's clock.";
        if (cause instanceof CertificateException)
            return "the certificate of " + store() + " is refused (" + cause.getMessage()
                    + "): use one of its names in remote.log.storage.s3.endpoint, and set "
                    + "remote.log.storage.s3.path.style.access unless it also has the bucket's.";
        return "no TLS connection to " + store() + " (" + tls.getMessage()
                + "): check its TLS settings, and the scheme and port of remote.log.storage.s3.endpoint.";
    }

    /** Returns an exception and its causes, the root cause last. */
    private static List<Throwable> causesOf(Throwable e) {
        return Stream.iterate(e, Objects::nonNull, Throwable::getCause).toList();
    }

    private String store() {
        return connection.describe();
    }
}
