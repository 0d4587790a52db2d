package io.tidemark.common.sasl;

import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.security.oauthbearer.JwtValidatorException;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.MalformedClaimException;
import org.jose4j.jwt.consumer.ErrorCodes;
import org.jose4j.jwt.consumer.InvalidJwtException;

/**
 * Describes for the operator why an access token is not valid. The exceptions' own messages are not used, since some
 * contain the whole token, which may be valid elsewhere.
 */
final class TokenObjection {
    private record Reason(int errorCode, String text) {}

    /** In this order, since a token can be wrong in several ways: the signature says whose mistake the others are. */
    private static final List<Reason> REASONS = List.of(
            new Reason(ErrorCodes.SIGNATURE_INVALID, "its signature is invalid"),
            new Reason(ErrorCodes.SIGNATURE_MISSING, "it is not signed"),
            new Reason(ErrorCodes.EXPIRED, "it has expired"),
            new Reason(ErrorCodes.NOT_YET_VALID, "it is not valid yet"),
            new Reason(ErrorCodes.ISSUER_INVALID, "its issuer does not match"),
            new Reason(ErrorCodes.ISSUER_MISSING, "it names no issuer"),
            new Reason(ErrorCodes.AUDIENCE_INVALID, "its audience does not match"),
            new Reason(ErrorCodes.AUDIENCE_MISSING, "it names no audience"),
            new Reason(ErrorCodes.EXPIRATION_MISSING, "it has no expiration time"),
            new Reason(ErrorCodes.ISSUED_AT_MISSING, "it has no issue time"),
            new Reason(ErrorCodes.JSON_INVALID, "it is not a JSON Web Token"));

    private static final Reason UNKNOWN_KEY = new Reason(ErrorCodes.MISCELLANEOUS,
            "its key is not among those of sasl.oauthbearer.jwks.endpoint.url, or it is malformed");

    private TokenObjection() {}

    /** Describes an exception of a {@link TokenValidator}. */
    static Objection describe(RuntimeException refusal) {
        if (refusal.getCause() instanceof InvalidJwtException invalid) {
            Reason reason = REASONS.stream().filter(each -> invalid.hasErrorCode(each.errorCode()))
                    .findFirst()
                    .orElse(UNKNOWN_KEY);
            return new Objection(reason.text(), "the access token" + subject(invalid) + " is not valid: "
                    + reason.text() + details(reason.errorCode(), claims(invalid)));
        }
        return refusal instanceof JwtValidatorException && refusal.getCause() == null
                ? new Objection("malformed token", String.valueOf(refusal.getMessage()))
                : new Objection("malformed token",
                        "the access token is not valid: " + refusal.getClass().getSimpleName());
    }

    private static String details(int errorCode, Optional<JwtClaims> claims) {
        return claims.map(of -> switch (errorCode) {
            case ErrorCodes.ISSUER_INVALID -> ", " + of.getClaimValueAsString("iss");
            case ErrorCodes.AUDIENCE_INVALID -> ", " + of.getClaimValueAsString("aud");
            default -> "";
        }).orElse("");
    }

    private static String subject(InvalidJwtException invalid) {
        try {
            Optional<JwtClaims> claims = claims(invalid);
            String subject = claims.isPresent() ? claims.get().getSubject() : null;
            return subject == null ? "" : " of " + subject;
        } catch (MalformedClaimException notText) {
            return "";
        }
    }

    private static Optional<JwtClaims> claims(InvalidJwtException invalid) {
        return Optional.ofNullable(invalid.getJwtContext()).map(context -> context.getJwtClaims());
    }
}
