package io.tidemark.broker.registry.state;

/** The error codes of the REST API. The first three digits of each are its HTTP status. */
public enum RegistryError {
    BAD_REQUEST(400),
    FORBIDDEN(40301),
    UNKNOWN_ROUTE(404),
    SUBJECT_NOT_FOUND(40401),
    VERSION_NOT_FOUND(40402),
    SCHEMA_NOT_FOUND(40403),
    SUBJECT_SOFT_DELETED(40404),
    SUBJECT_NOT_SOFT_DELETED(40405),
    VERSION_SOFT_DELETED(40406),
    VERSION_NOT_SOFT_DELETED(40407),
    CONFIG_NOT_FOUND(40408),
    MODE_NOT_FOUND(40409),
    METHOD_NOT_ALLOWED(405),
    NOT_ACCEPTABLE(406),
    INCOMPATIBLE_SCHEMA(40901),
    UNSUPPORTED_MEDIA_TYPE(415),
    INVALID_SCHEMA(42201),
    INVALID_VERSION(42202),
    INVALID_COMPATIBILITY(42203),
    INVALID_MODE(42204),
    NOT_PERMITTED(42205),
    REFERENCED(42206),
    INVALID_SUBJECT(42208),
    TOO_LARGE(42209),
    INTERNAL(500),
    STORE_FAILED(50001),
    TIMED_OUT(50002),
    NO_LEADER(50004),
    OVERLOADED(503);

    private final int code;

    RegistryError(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }

    public int status() {
        return code < 1_000 ? code : code / 100;
    }

    public RegistryException exception(String message) {
        return new RegistryException(this, message);
    }
}
