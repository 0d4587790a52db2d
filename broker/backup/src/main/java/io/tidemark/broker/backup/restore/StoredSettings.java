package io.tidemark.broker.backup.restore;

import io.tidemark.broker.backup.store.BlockKind;
import io.tidemark.broker.backup.store.BlockReader;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.broker.backup.store.SealedSecret;
import io.tidemark.broker.backup.store.SecretCipher;
import io.tidemark.common.config.key.Secret;
import io.tidemark.common.metadata.record.MetadataRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the settings of a point, with and without secrets. */
record StoredSettings(BlockReader blocks, RestorePoint point) {
    static final String NO_SECRETS = "The point lacks the users, mirrors and secret configs, since its cluster had no backup.passphrase.";
    static final String WRONG_PASSPHRASE = "The secrets of the point need the backup.passphrase with which it was written.";

    List<MetadataRecord> plain() throws IOException {
        return blocks.readAll(BlockKind.SETTINGS, point.getSettingsList(), MetadataRecord.parser());
    }

    /** Returns nothing if the point has secrets that this passphrase does not open. */
    Optional<List<MetadataRecord>> secrets(Optional<Secret> passphrase) throws IOException {
        Optional<SecretCipher> cipher = passphrase.map(SecretCipher::new);
        List<MetadataRecord> records = new ArrayList<>();
        for (SealedSecret each : blocks.readAll(BlockKind.SECRETS, point.getSecretsList(),
                SealedSecret.parser())) {
            Optional<MetadataRecord> opened = cipher.isPresent() ? cipher.get().open(each) : Optional.empty();
            if (opened.isEmpty())
                return Optional.empty();
            records.add(opened.get());
        }
        return Optional.of(records);
    }
}
