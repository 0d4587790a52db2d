package io.tidemark.controller.decision.mirror;

import static io.tidemark.controller.decision.mirror.MirrorBatch.invalid;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.MirrorRemoved;
import io.tidemark.common.mirror.MirrorAlteration;
import io.tidemark.common.mirror.MirrorChange;
import io.tidemark.common.mirror.MirrorCreation;
import io.tidemark.common.mirror.MirrorPromotion;
import io.tidemark.common.mirror.MirrorResponse;
import io.tidemark.common.mirror.SourceMetadata;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.Refusal;
import io.tidemark.controller.decision.config.TopicConfigs;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;

/**
 * Decides a change of a mirror. An operator's change takes effect as a whole or not at all. Of adjustments and of the
 * source's metadata each valid part does, and the others are reported as findings.
 */
public final class ChangeMirror {
    static final int MAX_MIRRORS = 100;

    private static final Set<Integer> FIXED_FIELDS = Set.of(MirrorChanged.NAME_FIELD_NUMBER,
            MirrorChanged.SOURCE_CLUSTER_ID_FIELD_NUMBER, MirrorChanged.ENDED_FIELD_NUMBER);

    private final ClusterImage image;
    private final DecisionContext context;
    private final MirrorBatch batch;

    private ChangeMirror(ClusterImage image, DecisionContext context) {
        this.image = image;
        this.context = context;
        batch = new MirrorBatch(image);
    }

    public static ControllerResult<MirrorResponse> decide(ClusterImage image, String name,
            MirrorChange change,
            DecisionContext context) {
        if (change.hasBackup())
            return ChangeBackup.decide(image, change.getBackup(), context);
        ChangeMirror decision = new ChangeMirror(image, context);
        return MirrorRules.refuseLevel(image).or(() -> MirrorRules.refuseName(name))
                .or(() -> decision.change(name, change))
                .map(refusal -> ControllerResult.withoutRecords(refused(refusal.error(), refusal.why())))
                .orElseGet(decision.batch::result);
    }

    /** Returns the response with an error. */
    public static MirrorResponse refused(Errors error, String why) {
        return MirrorResponse.newBuilder().setErrorCode(error.code()).setErrorMessage(why).build();
    }

    private Optional<Refusal> change(String name, MirrorChange change) {
        return switch (change.getChangeCase()) {
            case CREATE -> create(name, change.getCreate());
            case ALTER -> ofExisting(name, mirror -> alter(mirror, change.getAlter()));
            case PROMOTE -> ofExisting(name, mirror -> promote(mirror, change.getPromote()));
            case DELETE -> ofExisting(name, this::delete);
            case ADJUST ->
                ofExisting(name,
                        _ -> new TopicTransitions(batch, name).adjust(change.getAdjust(), context.nowMs()));
            case APPLY ->
                ofExisting(name, mirror -> refuseIdle(mirror).or(() -> apply(mirror, change.getApply())));
            case RECOPY -> ofExisting(name, mirror -> refuseIdle(mirror)
                    .or(() -> new TopicTransitions(batch, name).recopy(change.getRecopy())));
            case BACKUP, CHANGE_NOT_SET ->
                invalid("The controller does not support this change: upgrade all nodes.");
        };
    }

    private Optional<Refusal> ofExisting(String name, Function<MirrorChanged, Optional<Refusal>> change) {
        MirrorChanged mirror = image.mirrors().mirror(name);
        return mirror == null ? Optional.of(MirrorRules.unknown(name)) : change.apply(mirror);
    }

    /** A reversal may replace a mirror, so that two clusters can change roles under one name, and topic by topic. */
    private Optional<Refusal> create(String name, MirrorCreation creation) {
        MirrorChanged wanted = creation.getDefinition().toBuilder().setName(name).clearEnded().build();
        MirrorChanged existing = image.mirrors().mirror(name);
        if (existing == null && image.mirrors().all().size() >= MAX_MIRRORS)
            return invalid("A cluster may have " + MAX_MIRRORS + " mirrors: delete one that has ended.");
        if (existing != null && !existing.equals(wanted) && !((existing.getEnded() || creation.getReplaces())
                && creation.getReversedTopicsCount() > 0
                && existing.getSourceClusterId().equals(wanted.getSourceClusterId())))
            return Optional.of(new Refusal(Errors.DUPLICATE_RESOURCE,
                    "The mirror " + name + " already exists: alter or delete it, or choose another name."));
        return define(wanted).or(() -> new TopicTransitions(batch, name)
                .reverse(creation.getReversedTopicsList(), new TopicConfigs(image, context)));
    }

    private Optional<Refusal> alter(MirrorChanged mirror, MirrorAlteration alteration) {
        MirrorChanged.Builder altered = mirror.toBuilder();
        for (int number : new TreeSet<>(alteration.getFieldsList())) {
            FieldDescriptor field = MirrorChanged.getDescriptor().findFieldByNumber(number);
            if (field == null)
                return invalid("A mirror has no field " + number + " in this release: upgrade all nodes.");
            Object value = alteration.getDefinition().getField(field);
            if (FIXED_FIELDS.contains(number) && !value.equals(mirror.getField(field)))
                return invalid("The field " + field.getName() + " cannot be altered: create another mirror.");
            altered.setField(field, value);
        }
        return define(altered.build());
    }

    private Optional<Refusal> define(MirrorChanged mirror) {
        return MirrorRules.refuse(mirror, image.clusterId()).or(() -> batch.define(mirror));
    }

    private Optional<Refusal> promote(MirrorChanged mirror, MirrorPromotion promotion) {
        return new TopicTransitions(batch, mirror.getName())
                .promote(promotion.getTopicIdsList(), promotion.getIsFailover())
                .or(() -> promotion.getEnds() ? end(mirror) : Optional.empty());
    }

    private Optional<Refusal> end(MirrorChanged mirror) {
        return refuseReadOnlyTopics(mirror, "repeat the command, so that it includes them.")
                .or(() -> batch.define(mirror.toBuilder().setEnded(true).build()));
    }

    private Optional<Refusal> delete(MirrorChanged mirror) {
        return refuseReadOnlyTopics(mirror, "promote them, or pause the mirror and delete them.")
                .or(() -> batch.add(CopiedAcls.abandoned(image, mirror)))
                .or(() -> batch.add(List.of(MetadataRecord.newBuilder()
                        .setMirrorRemoved(MirrorRemoved.newBuilder().setName(mirror.getName())).build())));
    }

    private Optional<Refusal> refuseReadOnlyTopics(MirrorChanged mirror, String remedy) {
        long left = batch.image().mirrors().topicsOf(mirror.getName()).stream()
                .filter(each -> !each.getPromoted()).count();
        return left == 0 ? Optional.empty()
                : invalid("The mirror " + mirror.getName() + " still has read-only topics (" + left + "): "
                        + remedy);
    }

    private static Optional<Refusal> refuseIdle(MirrorChanged mirror) {
        return !mirror.getPaused() && !mirror.getEnded() ? Optional.empty()
                : invalid("The mirror " + mirror.getName() + (mirror.getEnded() ? " has ended" : " is paused")
                        + ", and copies nothing.");
    }

    /** ACLs come first, so that new topics cannot take their room in the batch. */
    private Optional<Refusal> apply(MirrorChanged mirror, SourceMetadata source) {
        if (mirror.getCopiesAccess() && source.hasAcls())
            new CopiedAcls(batch, mirror.getName()).apply(source.getAcls());
        if (mirror.getCopiesAccess() && source.hasQuotas())
            CopiedQuotas.apply(batch, source.getQuotas(), context);
        source.getTopicsList().forEach(new CopiedTopics(batch, mirror, context)::apply);
        return Optional.empty();
    }
}
