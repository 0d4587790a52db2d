package io.tidemark.broker.rest.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.tidemark.broker.http.HttpRefusal;
import io.tidemark.common.config.key.Secret;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** How a sender signs its requests with HMAC-SHA256. Its header is a list of items such as {@code NAME=VALUE}. */
enum SignatureScheme {
    /** Signs the body. */
    GITHUB("X-Hub-Signature-256", "sha256="),
    /** Signs the time in the item {@code t}, a dot, and the body. During a rotation it does so with each secret. */
    STRIPE("Stripe-Signature", "v1=");

    /** The tolerance of Stripe's own libraries. */
    private static final int MAX_AGE_SECONDS = 300;
    private static final Pattern DIGEST = Pattern.compile("\\p{XDigit}{64}");
    private static final Pattern SECONDS = Pattern.compile("\\d{1,15}");
    private static final String ALGORITHM = "HmacSHA256";

    private final String header;
    private final String digestItem;

    SignatureScheme(String header, String digestItem) {
        this.header = header;
        this.digestItem = digestItem;
    }

    /**
     * What the head of a request claims.
     *
     * @param prefix what was signed before the body
     */
    record SignatureClaim(String prefix, List<byte[]> digests) {
        /** Hashes the body once for each secret, however many digests there are, and compares in constant time. */
        boolean matches(List<Secret> secrets, byte[] body) {
            boolean matches = false;
            for (Secret secret : secrets) {
                byte[] expected = digest(secret, body);
                for (byte[] each : digests)
                    matches |= MessageDigest.isEqual(expected, each);
            }
            return matches;
        }

        private byte[] digest(Secret secret, byte[] body) {
            try {
                Mac mac = Mac.getInstance(ALGORITHM);
                mac.init(new SecretKeySpec(secret.reveal().getBytes(UTF_8), ALGORITHM));
                mac.update(prefix.getBytes(UTF_8));
                return mac.doFinal(body);
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("Every JVM has " + ALGORITHM, e);
            }
        }
    }

    /** Returns the claim of a request, or refuses one that no body can make valid. */
    SignatureClaim read(Map<String, String> headers, long wallMs) throws HttpRefusal {
        String text = headers.getOrDefault(header.toLowerCase(Locale.ROOT), "");
        List<byte[]> digests = items(text, digestItem).filter(DIGEST.asMatchPredicate())
                .map(HexFormat.of()::parseHex).toList();
        if (digests.isEmpty())
            throw refusal("This webhook needs the header " + header + " with " + digestItem
                    + " and 64 hexadecimal digits. Give the sender the webhook's secret.");
        return new SignatureClaim(this == STRIPE ? recentTime(text, wallMs) + "." : "", digests);
    }

    private String recentTime(String text, long wallMs) throws HttpRefusal {
        List<String> times = items(text, "t=").toList();
        if (times.size() != 1 || !SECONDS.matcher(times.getFirst()).matches())
            throw refusal("The header " + header + " needs one t= with a time in seconds.");
        if (Math.abs(Long.parseLong(times.getFirst()) - wallMs / 1_000) > MAX_AGE_SECONDS)
            throw refusal("The time of the signature differs from this node's by more than " + MAX_AGE_SECONDS
                    + " seconds.");
        return times.getFirst();
    }

    private static Stream<String> items(String text, String name) {
        return Stream.of(text.split(",")).map(String::strip).filter(each -> each.startsWith(name))
                .map(each -> each.substring(name.length()));
    }

    private static HttpRefusal refusal(String message) {
        return new HttpRefusal(HttpResponseStatus.UNAUTHORIZED, message);
    }
}
