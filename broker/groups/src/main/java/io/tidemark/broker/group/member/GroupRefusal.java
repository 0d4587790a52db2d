package io.tidemark.broker.group.member;

import io.tidemark.broker.coordinator.AppendErrors;
import io.tidemark.broker.group.budget.GroupBudgets;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Why a request of a member is refused.
 *
 * @param why a sentence, which is Kafka's, since operators search for it; null if the error says all
 */
public record GroupRefusal(Errors error, @Nullable String why) {
    /** The most characters of a sentence, which may quote ids that alone fill a string of the protocol. */
    private static final int MAX_CHARS = 2_000;

    public GroupRefusal {
        why = why == null ? null : abbreviate(why);
    }

    /** Leaves out the middle of a sentence that is too long for a response. */
    public static String abbreviate(String sentence) {
        return sentence.length() <= MAX_CHARS ? sentence
                : sentence.substring(0, MAX_CHARS / 2) + "..."
                        + sentence.substring(sentence.length() - MAX_CHARS / 2);
    }

    public static GroupRefusal invalid(String why) {
        return new GroupRefusal(Errors.INVALID_REQUEST, why);
    }

    /** Returns the refusal for an error of an append. */
    public static GroupRefusal notStored(Errors error) {
        return new GroupRefusal(AppendErrors.toClient(error, Errors.UNKNOWN_SERVER_ERROR), null);
    }

    public static GroupRefusal overBudget() {
        return new GroupRefusal(Errors.GROUP_MAX_SIZE_REACHED, GroupBudgets.GROUPS_FULL);
    }

    public static GroupRefusal unknownMember(String groupId, String memberId) {
        return new GroupRefusal(Errors.UNKNOWN_MEMBER_ID,
                "Member " + memberId + " is not a member of group " + groupId + ".");
    }

    public static GroupRefusal unknownGroup(String groupId) {
        return new GroupRefusal(Errors.GROUP_ID_NOT_FOUND, "Group " + groupId + " not found.");
    }
}
