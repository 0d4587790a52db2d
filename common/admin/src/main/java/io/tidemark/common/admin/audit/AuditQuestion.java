package io.tidemark.common.admin.audit;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.Position;
import io.tidemark.common.audit.AuditEntry;
import io.tidemark.common.audit.AuditEntry.Kind;
import io.tidemark.common.audit.AuditResource;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Which events somebody asks for. An event must meet all conditions; an empty text or set is no condition.
 *
 * @param user who has acted: a name, or a principal
 * @param aboutUser whose password, ACLs or quotas the event is about
 * @param text a part of the resource, the action, the address or a value
 */
public record AuditQuestion(Set<EventCategory> categories, String topic, String group, String subject,
        String user, String aboutUser, String text, Period period) {
    private static final String USER_PREFIX = "User:";

    /** Includes both bounds. */
    public record Period(Optional<Instant> since, Optional<Instant> until) {
        public static Period of(@Nullable Position since, @Nullable Position until) throws CommandException {
            if (since != null)
                since.requireNotAfter(until);
            return new Period(time(since), time(until));
        }

        private static Optional<Instant> time(@Nullable Position position) throws CommandException {
            if (position == null)
                return Optional.empty();
            if (position instanceof Position.AtTime(long timestampMs))
                return Optional.of(Instant.ofEpochMilli(timestampMs));
            throw new CommandException(
                    "The period needs times, such as 30d, 2026-01-31 or 2026-01-31T12:00+01:00");
        }

        boolean beginsAfter(Instant time) {
            return since.filter(time::isBefore).isPresent();
        }

        /** A period without a beginning asks only for as much as the trail has. */
        boolean namesTimeBefore(Instant time) {
            return since.or(this::until).filter(time::isAfter).isPresent();
        }

        boolean includes(Instant time) {
            return !beginsAfter(time) && until.filter(time::isAfter).isEmpty();
        }
    }

    boolean asksFor(EventCategory category) {
        return categories.isEmpty() || categories.contains(category);
    }

    /** Includes the reports of losses and the summaries of floods, since the events that they count may have matched. */
    boolean matches(AuditEntry entry) {
        if (entry.kind() == Kind.LOSS)
            return isAffectedBy(entry);
        boolean isSummary = isSummary(entry);
        return (categories.isEmpty() || categories.stream().anyMatch(each -> each.includes(entry)))
                && meets(user, name -> isPrincipalOf(entry.actor().user(), name)
                        || (isSummary && entry.actor().user().isEmpty()))
                && (isSummary || matchesContent(entry));
    }

    /** What a broker loses never includes a change of the metadata, such as one of ACLs or quotas. */
    boolean isAffectedBy(AuditEntry loss) {
        return loss.resource().equals(AuditResource.CLUSTER) || categories.isEmpty()
                || !Set.of(EventCategory.ACLS, EventCategory.QUOTAS).containsAll(categories);
    }

    /** Returns whether an event counts refusals or failures that were too many to name. */
    static boolean isSummary(AuditEntry entry) {
        return entry.action().equals("Various");
    }

    private boolean matchesContent(AuditEntry entry) {
        return meets(topic, name -> isAbout(entry, AuditResource.topic(name))
                || name.equals(entry.details().get(AuditEntry.TOPIC)))
                && meets(group, name -> isAbout(entry, AuditResource.group(name)))
                && meets(subject, name -> isAbout(entry, new AuditResource("subject", name)))
                && meets(aboutUser, name -> isAboutUser(entry, name))
                && meets(text, part -> textsOf(entry).anyMatch(each -> each.contains(part)));
    }

    private static boolean meets(String condition, Predicate<String> test) {
        return condition.isEmpty() || test.test(condition);
    }

    /** Includes the ACLs for a prefix or for all names, which change the rights on the resource too. */
    private static boolean isAbout(AuditEntry entry, AuditResource resource) {
        return entry.resource().equals(resource) || (entry.resource().type().equals(resource.type())
                && AclValues.of(entry).filter(acl -> acl.covers(resource.name())).isPresent());
    }

    /** Includes the ACLs for all users and the default quotas of users, which apply to this one too. */
    private static boolean isAboutUser(AuditEntry entry, String user) {
        String name = user.startsWith(USER_PREFIX) ? user.substring(USER_PREFIX.length()) : user;
        AuditResource resource = entry.resource();
        if (resource.type().equals("quota"))
            return Stream.of(name, "(default)")
                    .anyMatch(each -> (", " + resource.name()).endsWith(", user " + each));
        return (resource.type().equals("user") && Set.of(name, USER_PREFIX + name).contains(resource.name()))
                || AclValues.of(entry).map(AclValues::principal)
                        .filter(each -> isPrincipalOf(each, user) || isPrincipalOf(each, "*")).isPresent();
    }

    private static boolean isPrincipalOf(String principal, String user) {
        return principal.equals(user) || principal.equals(USER_PREFIX + user);
    }

    private static Stream<String> textsOf(AuditEntry entry) {
        return Stream.concat(
                Stream.of(entry.resource().toString(), entry.action(), entry.actor().address(),
                        entry.reason()),
                Stream.of(entry.oldValues(), entry.newValues(), entry.details()).map(Map::entrySet)
                        .flatMap(Set::stream).map(each -> each.getKey() + "=" + each.getValue()));
    }
}
