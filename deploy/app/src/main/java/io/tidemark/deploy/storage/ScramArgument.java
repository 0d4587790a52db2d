package io.tidemark.deploy.storage;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.metadata.record.ScramCredentialChanged;
import io.tidemark.common.sasl.ScramUserName;
import io.tidemark.controller.identity.InitialUsers;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/**
 * An argument of {@code --add-scram} in Kafka's form: a mechanism, a user, and a password or a salted one. Error
 * messages omit what is between the brackets, which may contain a password.
 */
record ScramArgument(ScramMechanism mechanism, Map<String, String> values) {
    private static final Pattern ARGUMENT = Pattern.compile("([\\w-]+)=\\[(.*)]", Pattern.DOTALL);
    private static final String NAME = "name";
    private static final String PASSWORD = "password";
    private static final String SALT = "salt";
    private static final String SALTED_PASSWORD = "saltedpassword";
    private static final String ITERATIONS = "iterations";
    private static final List<String> KEYS = List.of(NAME, PASSWORD, SALT, SALTED_PASSWORD, ITERATIONS);

    /** Returns the credentials of several arguments. */
    static List<ScramCredentialChanged> credentials(List<String> arguments) throws CommandException {
        List<ScramCredentialChanged> credentials = new ArrayList<>();
        for (String each : arguments)
            credentials.add(parse(each).credential());
        return credentials;
    }

    private static ScramArgument parse(String argument) throws CommandException {
        Matcher parts = ARGUMENT.matcher(argument.strip());
        if (!parts.matches())
            throw new CommandException(
                    "--add-scram has the form 'SCRAM-SHA-512=[name=USER,password=SECRET]', with the quotes");
        ScramMechanism mechanism = ScramMechanism.forMechanismName(parts.group(1));
        if (mechanism == null)
            throw new CommandException(
                    "--add-scram takes the mechanisms SCRAM-SHA-256 and SCRAM-SHA-512 only");
        Map<String, String> values = new HashMap<>();
        for (String pair : parts.group(2).split(",")) {
            int equals = pair.indexOf('=');
            String key = pair.substring(0, Math.max(equals, 0)).strip();
            if (!KEYS.contains(key))
                throw new CommandException(
                        "--add-scram has KEY=VALUE pairs between its brackets, with commas "
                                + "between them; the keys are " + String.join(", ", KEYS)
                                + ", and no value has a comma");
            values.put(key, unquoted(pair.substring(equals + 1).strip()));
        }
        return new ScramArgument(mechanism, values);
    }

    private static String unquoted(String value) {
        boolean isQuoted = value.length() > 1 && value.startsWith("\"") && value.endsWith("\"");
        return isQuoted ? value.substring(1, value.length() - 1) : value;
    }

    private ScramCredentialChanged credential() throws CommandException {
        String user = required(NAME);
        Optional<String> badName = ScramUserName.problem(user);
        if (badName.isPresent())
            throw new CommandException(badName.get());
        int iterations = iterations();
        if (values.containsKey(PASSWORD) == values.containsKey(SALTED_PASSWORD))
            throw new CommandException("--add-scram needs either a password or a saltedpassword");
        try {
            ScramFormatter formatter = new ScramFormatter(mechanism);
            byte[] salt = values.containsKey(SALT) || values.containsKey(SALTED_PASSWORD) ? bytes(SALT)
                    : formatter.secureRandomBytes();
            byte[] salted = values.containsKey(SALTED_PASSWORD) ? bytes(SALTED_PASSWORD)
                    : formatter.saltedPassword(required(PASSWORD), salt, iterations);
            return InitialUsers.credential(user, mechanism,
                    formatter.generateCredential(salt, salted, iterations));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has the hash functions of SCRAM", e);
        }
    }

    private String required(String key) throws CommandException {
        String value = values.getOrDefault(key, "");
        if (value.isEmpty())
            throw new CommandException("--add-scram needs a " + key);
        return value;
    }

    private byte[] bytes(String key) throws CommandException {
        try {
            return Base64.getDecoder().decode(required(key));
        } catch (IllegalArgumentException e) {
            throw new CommandException("The " + key + " of --add-scram is not in Base64", e);
        }
    }

    private int iterations() throws CommandException {
        String given = values.getOrDefault(ITERATIONS, Integer.toString(mechanism.minIterations()));
        int iterations = given.matches("\\d{1,6}") ? Integer.parseInt(given) : 0;
        if (iterations < mechanism.minIterations() || iterations > mechanism.maxIterations())
            throw new CommandException("The iterations of --add-scram are a number from %d to %d"
                    .formatted(mechanism.minIterations(), mechanism.maxIterations()));
        return iterations;
    }

    /** Omits the values. */
    @Override
    public String toString() {
        return mechanism.mechanismName() + "=[...]";
    }
}
