package io.tidemark.common.admin.reconcile;

import static java.util.Objects.requireNonNull;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.PasswordCheck;
import io.tidemark.common.admin.access.PasswordCheck.Login;
import io.tidemark.common.admin.access.UserCredentials;
import io.tidemark.common.admin.access.UserNames;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.declared.DeclaredScope.NameKind;
import io.tidemark.common.admin.declared.DeclaredState.DeclaredUser;
import io.tidemark.common.admin.declared.DeclaredState.Section;
import io.tidemark.common.admin.reconcile.Difference.Action;
import io.tidemark.common.admin.reconcile.Difference.ResourceName;
import io.tidemark.common.admin.reconcile.Difference.RiskKind;
import io.tidemark.common.admin.reconcile.Step.Outcome;
import io.tidemark.common.admin.text.Wording;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.ResourceNotFoundException;
import org.jspecify.annotations.Nullable;

/** Plans the SCRAM credentials of users. No text of the plan has a password, or the name of its file or variable. */
final class UserPlanner {
    private static final ScramMechanism DEFAULT_MECHANISM = ScramMechanism.SCRAM_SHA_512;

    /** The client hashes the passwords of a request within that request's time. */
    private static final int PASSWORD_WEIGHT = 20;

    private final Planning planning;
    private final ClusterClient cluster;
    private final StatePlan plan;
    private final Step<UserChange> passwords;
    private final Step<UserChange> removals;

    private record UserChange(String user, Map<ScramMechanism, UserScramCredentialAlteration> byMechanism) {
        static UserChange of(String user, Set<ScramMechanism> mechanisms,
                Function<ScramMechanism, UserScramCredentialAlteration> alteration) {
            return new UserChange(user,
                    mechanisms.stream().collect(Collectors.toMap(each -> each, alteration)));
        }
    }

    UserPlanner(Planning planning) {
        this.planning = planning;
        cluster = planning.cluster();
        plan = planning.plan();
        passwords = plan.step(Stage.SET_PASSWORDS, this::alter);
        removals = plan.step(Stage.REMOVE_PASSWORDS, this::alter);
    }

    /** Returns the mechanisms of all users, sorted by their names. */
    static Map<String, Set<ScramMechanism>> read(ClusterClient cluster) throws CommandException {
        Map<String, Set<ScramMechanism>> users = new TreeMap<>();
        new UserCredentials(cluster).all()
                .forEach(user -> users.put(user.name(), user.credentialInfos().stream()
                        .map(ScramCredentialInfo::mechanism).collect(Collectors.toCollection(TreeSet::new))));
        return users;
    }

    void plan() throws CommandException {
        List<DeclaredUser> declared = planning.state().users();
        if (declared.isEmpty() && !planning.state().scope().hasAny(NameKind.USERS))
            return;
        Map<String, Set<ScramMechanism>> live = read(cluster);
        Map<String, String> given = new HashMap<>();
        List<DeclaredUser> usable = new ArrayList<>();
        for (DeclaredUser user : declared) {
            if (readPassword(user, given))
                usable.add(user);
        }
        Map<Login, String> logins = new HashMap<>();
        given.forEach((user, password) -> live.getOrDefault(user, Set.of())
                .forEach(each -> logins.put(new Login(user, each), password)));
        Map<Login, Boolean> matches = PasswordCheck.compare(cluster, logins);
        for (DeclaredUser user : usable)
            planUser(user, live.getOrDefault(user.name(), Set.of()), given.get(user.name()), matches);
        declared.forEach(each -> live.remove(each.name()));
        for (Map.Entry<String, Set<ScramMechanism>> each : live.entrySet()) {
            if (planning.isInScope(NameKind.USERS, each.getKey()))
                planRemoval(new ResourceName(Section.USERS, each.getKey()), each.getValue(), true);
        }
    }

    private static ResourceName name(DeclaredUser user) {
        return new ResourceName(Section.USERS, user.name(), user.at());
    }

    /** Adds the user's password, if it has a source, and returns false if that fails and the plan needs it. */
    private boolean readPassword(DeclaredUser user, Map<String, String> given) {
        try {
            new PasswordSource(planning.rules()).read(user).ifPresent(each -> given.put(user.name(), each));
            return true;
        } catch (CommandException e) {
            if (planning.isForApply())
                plan.refuse(name(user), e.getMessage());
            else
                warn(user, "its password is not compared: " + e.getMessage());
            return !planning.isForApply();
        }
    }

    private void warn(DeclaredUser user, String text) {
        plan.warn(List.of(user.at().prefix(name(user) + ": " + text + ".")));
    }

    private void planUser(DeclaredUser user, Set<ScramMechanism> existing, @Nullable String password,
            Map<Login, Boolean> matches) throws CommandException {
        Set<ScramMechanism> wanted = !user.mechanisms().isEmpty() ? user.mechanisms()
                : existing.isEmpty() ? Set.of(DEFAULT_MECHANISM) : existing;
        Set<ScramMechanism> added = without(wanted, existing);
        Set<ScramMechanism> undeclared = without(existing, wanted);
        // A mechanism that stays must not keep an old password.
        Set<ScramMechanism> staying = !undeclared.isEmpty() && planRemoval(name(user), undeclared, false)
                ? without(existing, undeclared) : existing;
        Optional<String> renewal = password == null ? Optional.empty()
                : renewal(user, staying.stream().map(each -> new Login(user.name(), each)).toList(), matches);
        if (added.isEmpty() && renewal.isEmpty())
            return;
        Set<ScramMechanism> changed = new TreeSet<>(added);
        if (renewal.isPresent())
            changed.addAll(staying);
        Difference change = name(user).to(existing.isEmpty() ? Action.CREATE : Action.UPDATE,
                Stream.concat(added.stream().map(each -> "mechanism: " + each.mechanismName()),
                        renewal.stream())
                        .toList());
        planPassword(user, change, changed, password);
    }

    /** Returns why the password of existing credentials is set again. */
    private Optional<String> renewal(DeclaredUser user, List<Login> logins, Map<Login, Boolean> matches)
            throws CommandException {
        if (logins.stream().anyMatch(each -> !matches.getOrDefault(each, true)))
            return Optional.of("password: another one");
        if (matches.keySet().containsAll(logins))
            return Optional.empty();
        if (planning.isForApply() && !planning.caller().is(UserNames.principal(user.name())))
            return Optional.of("password: set again, since this cluster cannot compare it");
        plan.warn(List.of(
                "Passwords are not compared: that needs Alter on the cluster, and nodes of this release."));
        return Optional.empty();
    }

    private void planPassword(DeclaredUser user, Difference change, Set<ScramMechanism> mechanisms,
            @Nullable String password) throws CommandException {
        try {
            if (change.action() == Action.CREATE)
                UserNames.checkNew(user.name());
        } catch (CommandException e) {
            plan.refuse(name(user), e.getMessage());
            return;
        }
        if (change.action() == Action.UPDATE && planning.caller().is(UserNames.principal(user.name())))
            plan.refuse(name(user),
                    "this is your own login; give it no password here, apply it as another user, or change it"
                            + " with 'tidemark users set-password'");
        else if (password != null)
            passwords.add(change, UserChange.of(user.name(), mechanisms,
                    each -> UserCredentials.upsertion(user.name(), each, password)), PASSWORD_WEIGHT);
        else if (planning.isForApply())
            plan.refuse(name(user), "it needs a password, from 'passwordFile', 'passwordEnv' or --passwords");
        else
            passwords.add(change, new UserChange(user.name(), Map.of()));
    }

    /** Returns whether the credentials are removed. */
    private boolean planRemoval(ResourceName name, Set<ScramMechanism> mechanisms, boolean isWholeUser)
            throws CommandException {
        String part = isWholeUser ? ""
                : "mechanism: "
                        + Wording.list(mechanisms.stream().map(ScramMechanism::mechanismName).toList());
        if (planning.caller().mayBe(UserNames.principal(name.name()))) {
            plan.keep(name, (isWholeUser ? "" : part + "; ") + "your own login may depend on it");
            return false;
        }
        if (!planning.prunes(name, part, planning.isInScope(NameKind.USERS, name.name())))
            return false;
        removals.add(isWholeUser
                ? name.to(Action.REMOVE, List.of()).risking(RiskKind.DATA,
                        "its clients are disconnected, and its password cannot be brought back")
                : name.to(Action.REMOVE, List.of(part)),
                UserChange.of(name.name(), mechanisms,
                        each -> new UserScramCredentialDeletion(name.name(), each)));
        return true;
    }

    private static Set<ScramMechanism> without(Set<ScramMechanism> all, Set<ScramMechanism> some) {
        return all.stream().filter(each -> !some.contains(each))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Apache Kafka takes only one change of a user in a request, so each mechanism has its own. */
    private Outcome<UserChange> alter(List<UserChange> batch) {
        Map<ScramMechanism, List<UserScramCredentialAlteration>> requests = batch.stream()
                .flatMap(each -> each.byMechanism().entrySet().stream()).collect(Collectors
                        .groupingBy(Map.Entry::getKey,
                                Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
        Map<ScramMechanism, Map<String, KafkaFuture<Void>>> results = new EnumMap<>(ScramMechanism.class);
        requests.forEach((mechanism, changes) -> results.put(mechanism,
                cluster.admin().alterUserScramCredentials(changes).values()));
        return each -> {
            for (ScramMechanism mechanism : each.byMechanism().keySet())
                cluster.awaitDoneOr(ResourceNotFoundException.class,
                        requireNonNull(requireNonNull(results.get(mechanism)).get(each.user())));
        };
    }
}
