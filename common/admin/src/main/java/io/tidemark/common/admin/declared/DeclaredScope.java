package io.tidemark.common.admin.declared;

import io.tidemark.common.admin.access.UserNames;
import io.tidemark.common.admin.declared.DeclaredState.Section;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/**
 * The names for which the files are complete, so that whatever they lack may be removed.
 *
 * @param patterns each is a name, or a prefix with a star after it
 */
public record DeclaredScope(Map<NameKind, List<String>> patterns) {
    public static final DeclaredScope NONE = new DeclaredScope(Map.of());

    private static final String STAR = "*";

    /** What a pattern names. Each ACL and each quota has exactly one owner, so that two teams never undo each other. */
    public enum NameKind {
        TOPICS,
        /** Users, with their ACLs and quotas. */
        USERS,
        /** The client ids and addresses in quotas without a user. */
        CLIENTS,
        GROUPS,
        SUBJECTS;

        private Set<Section> sections() {
            return switch (this) {
                case TOPICS -> Set.of(Section.TOPICS);
                case USERS -> Set.of(Section.USERS, Section.ACLS, Section.QUOTAS);
                case CLIENTS -> Set.of(Section.QUOTAS);
                case GROUPS -> Set.of(Section.GROUPS);
                case SUBJECTS -> Set.of(Section.SCHEMAS);
            };
        }

        public String key() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns the scope with the same patterns for all kinds of names. */
    public static DeclaredScope of(List<String> patterns) {
        return new DeclaredScope(
                Stream.of(NameKind.values()).collect(Collectors.toMap(each -> each, _ -> patterns)));
    }

    public static DeclaredScope everything() {
        return of(List.of(STAR));
    }

    /** Returns why a text is no pattern. */
    public static Optional<String> problem(String pattern) {
        int star = pattern.indexOf(STAR);
        return pattern.isBlank() || (star >= 0 && star < pattern.length() - 1)
                ? Optional.of("'" + pattern + "' is neither a name nor a prefix with one * after it")
                : Optional.empty();
    }

    /** Returns the part for which a file with only some sections is complete. */
    public DeclaredScope coveredBy(Set<Section> sections) {
        return new DeclaredScope(
                Stream.of(NameKind.values()).filter(each -> sections.containsAll(each.sections()))
                        .collect(Collectors.toMap(each -> each, this::patterns)));
    }

    public List<String> patterns(NameKind kind) {
        return patterns.getOrDefault(kind, List.of());
    }

    public boolean isEmpty() {
        return patterns.values().stream().allMatch(List::isEmpty);
    }

    public boolean hasAny(NameKind kind) {
        return !patterns(kind).isEmpty();
    }

    public boolean contains(NameKind kind, String name) {
        return patterns(kind).stream().anyMatch(each -> each.endsWith(STAR)
                ? name.regionMatches(0, each, 0, each.length() - 1) : name.equals(each));
    }

    public boolean contains(AclBinding acl) {
        return contains(NameKind.USERS, UserNames.inPrincipal(acl.entry().principal()).orElse(""));
    }

    /** The defaults have no name, so only a star alone includes them. */
    public boolean contains(ClientQuotaEntity entity) {
        Map<String, String> names = entity.entries();
        if (names.containsKey(ClientQuotaEntity.USER))
            return contains(NameKind.USERS,
                    Objects.requireNonNullElse(names.get(ClientQuotaEntity.USER), ""));
        return names.values().stream()
                .allMatch(each -> contains(NameKind.CLIENTS, Objects.requireNonNullElse(each, "")));
    }
}
