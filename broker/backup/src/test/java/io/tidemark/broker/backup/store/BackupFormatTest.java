package io.tidemark.broker.backup.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.backup.point.ModelledBackup;
import io.tidemark.common.config.key.Secret;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.replication.objectstore.DamagedObjectException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BackupFormatTest {
    /** Fields may only be added. */
    private static final String FIELDS = """
            BlockAddress.point=1:int64 BlockAddress.object=2:fixed64 BlockAddress.position=3:int32
            BlockAddress.length=4:int32 BlockAddress.crc32c=5:fixed32 RestorePoint.history=1:string
            RestorePoint.number=2:int64 RestorePoint.attempt=3:fixed64 RestorePoint.parent_attempt=4:fixed64
            RestorePoint.cluster_id=5:string RestorePoint.time_ms=6:int64
            RestorePoint.metadata_version=7:int32 RestorePoint.topics=8:message RestorePoint.logs=9:message
            RestorePoint.offsets=10:message RestorePoint.settings=11:message RestorePoint.secrets=12:message
            RestorePoint.omitted_secret_count=13:int32 RestorePoint.topic_count=14:int32
            RestorePoint.partition_count=15:int32 RestorePoint.record_bytes=16:int64
            RestorePoint.uploaded_bytes=17:int64 SavedTopic.id=1:string SavedTopic.name=2:string
            SavedTopic.partition_count=3:int32 SavedTopic.replication_factor=4:int32
            SavedTopic.configs=5:message SavedTopic.defaults=6:message SavedTopic.mirrored=7:bytes
            SavedLog.topic_id=1:string SavedLog.partition=2:int32 SavedLog.leader_epoch=3:int32
            SavedLog.start_offset=4:int64 SavedLog.end_offset=5:int64 SavedLog.extents=6:message
            LogExtent.base_offset=1:int64 LogExtent.end_offset=2:int64 LogExtent.last_epoch=3:sint32
            LogExtent.bytes=4:int64 LogExtent.block=5:message LogExtent.layout=6:enum LogExtent.merges=7:int32
            LogExtent.pack_bytes=8:int32 SavedOffsets.group=1:string SavedOffsets.topic_id=2:string
            SavedOffsets.share=3:bool SavedOffsets.entries=4:message SealedSecret.salt=1:bytes
            SealedSecret.iterations=2:int32 SealedSecret.nonce=3:bytes SealedSecret.ciphertext=4:bytes
            """;

    private final ModelledBackup backup = new ModelledBackup(2);

    @Test
    void theNumbersAndTypesOfFieldsStayForEver() {
        assertThat(StoredBackup.getDescriptor().getMessageTypes().stream()
                .flatMap(type -> type.getFields().stream())
                .map(field -> "%s.%s=%d:%s".formatted(field.getContainingType().getName(),
                        field.getName(), field.getNumber(), field.getType().name().toLowerCase(Locale.ROOT))))
                .contains(FIELDS.strip().split("\\s+", -1));
    }

    @Test
    void headersAndNamesStayForEver() {
        assertThat(HexFormat.of().formatHex(
                BlockKind.BATCHES.header(List.of(StandardCharsets.US_ASCII.encode("123456789"))).array()))
                .isEqualTo("544d424b" + "0001" + "0002" + "00000009" + "e3069283");
        assertThat(BlockReader.objectName("0123456789ab", 7, -2))
                .isEqualTo("data/0123456789ab/000000000007/fffffffffffffffe");
        assertThat(new PointName("0123456789ab", 7).objectName())
                .isEqualTo("points/0123456789ab/000000000007");
    }

    @Test
    void eachChangedByteAndEachMissingObjectIsNamed() throws IOException {
        PointName point = PointName.of(backup.write(0, 1).write(1, 2).point());
        assertThat(defects(point)).isEmpty();

        for (var object : Map.copyOf(backup.store.objects).entrySet()) {
            byte[] bytes = object.getValue();
            for (int at = 0; at < bytes.length; at++) {
                bytes[at] ^= 1;
                assertThat(defects(point)).contains(object.getKey());
                bytes[at] ^= 1;
            }
            backup.store.objects.remove(object.getKey());
            assertThat(defects(point)).contains(object.getKey() + " is missing");
            backup.store.objects.put(object.getKey(), bytes);
        }
    }

    private String defects(PointName point) throws IOException {
        try {
            return String.join("\n", backup.defectsOf(backup.catalog.read(point)));
        } catch (DamagedObjectException e) {
            return e.toString();
        }
    }

    @Test
    void aPointWithoutOneOfItsLogsIsIncomplete() throws IOException {
        assertThat(backup.defectsOf(backup.point().toBuilder().clearLogs().build()))
                .containsExactly("The restore point lacks records of orders-0.");
    }

    @Test
    void secretsOpenOnlyWithTheirPassphrase() throws IOException {
        MetadataRecord mirror = Events.record().setMirrorChanged(Events.mirror("m")).build();
        SecretCipher cipher = new SecretCipher(new Secret("right"), 10);
        SealedSecret sealed = cipher.seal(mirror);

        assertThat(sealed.getCiphertext().toStringUtf8()).doesNotContain("hunter2");
        assertThat(cipher.seal(mirror).getNonce()).isNotEqualTo(sealed.getNonce());
        assertThat(new SecretCipher(new Secret("right")).open(sealed)).contains(mirror);
        assertThat(new SecretCipher(new Secret("wrong")).open(sealed)).isEmpty();
    }
}
