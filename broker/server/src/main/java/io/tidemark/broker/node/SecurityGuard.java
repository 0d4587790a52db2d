package io.tidemark.broker.node;

import io.tidemark.broker.recovery.RecoveryFiles;
import io.tidemark.common.access.BrokerAuthorizers;
import io.tidemark.common.access.CopiedAclIds;
import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Disk;
import io.tidemark.common.system.IoReason;
import io.tidemark.controller.storage.ImageFile;
import io.tidemark.controller.storage.MalformedImageFile;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.directory.MetaProperties;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node that has lost security settings from serving its data to everybody. The node stores its
 * {@link Protection protections} beside the data, one to a line, and compares them with its file at the next start. A
 * node with empty directories goes by the cluster's ACLs and the other brokers. Stateless; blocks.
 */
public record SecurityGuard(NodeConfig config, Disk disk) {
    static final String FILE_NAME = ".tidemark_security";

    private static final int MAX_BYTES = 64 << 10;
    private static final Logger LOG = LoggerFactory.getLogger(SecurityGuard.class);

    /** Refuses the file if a start would, as far as the node's directories tell. Changes nothing. */
    public void check() throws ConfigException {
        requireEarlierProtections();
        if (!allowsRemoval() && !hasAuthorizer()) {
            Optional<ClusterImage> image = metadataCopy();
            if (image.isPresent())
                requireAuthorizerFor(image.get());
        }
    }

    /** Refuses a file that lacks a protection with which the node last served. */
    void requireEarlierProtections() throws ConfigException {
        if (allowsRemoval())
            return;
        List<Protection> lost = Protection.lost(earlier(), config);
        if (!lost.isEmpty())
            throw refusal(lost.stream().map(Protection::describe).collect(Collectors.joining(", ",
                    "This node last ran with security that its file now lacks: ",
                    ". Restore those settings")));
    }

    /**
     * A mirror may copy ACLs into an open cluster, and has a finding of its own for that. A broker that has served
     * before may lack what others have, since a cluster switches its authorizers on one at a time.
     */
    void requireAuthorizerFor(ClusterImage image) throws ConfigException {
        if (allowsRemoval() || hasAuthorizer())
            return;
        if (CopiedAclIds.uncopied(image).findAny().isPresent())
            throw refusal("The cluster has ACLs, but this broker would allow all requests. Set "
                    + SecurityKeys.AUTHORIZER_CLASS_NAME);
        if (BrokerAuthorizers.anyHasOne(image) && stored().isEmpty())
            throw refusal("Other brokers have an authorizer, but this one would allow all requests. Set "
                    + SecurityKeys.AUTHORIZER_CLASS_NAME);
    }

    private static ConfigException refusal(String problemAndRemedy) {
        return new ConfigException(
                List.of(problemAndRemedy + ", or set " + SecurityKeys.ALLOW_SECURITY_REMOVAL
                        + "=true to serve without that protection."));
    }

    /** Stores the protections of the file. A failure is only logged, since a node must also start on a full disk. */
    void storeProtections() {
        if (allowsRemoval())
            LOG.warn("{} is true, so this node also starts if its file loses security settings",
                    SecurityKeys.ALLOW_SECURITY_REMOVAL);
        String text = Protection.of(config).stream().map(each -> each.line() + "\n")
                .collect(Collectors.joining());
        for (AtomicFile file : files()) {
            try {
                // A directory without an identity may be the mount point of a missing volume.
                if (disk.exists(file.path().resolveSibling(MetaProperties.FILE_NAME))
                        && !read(file).equals(Optional.of(text)))
                    file.write(text);
            } catch (IOException e) {
                LOG.warn("Failed to write {}: {}", file.path(), IoReason.of(e));
            }
        }
    }

    /** Without a stored list, the broker's last registration still shows the protocols of its listeners. */
    private List<Protection> earlier() {
        List<String> stored = stored();
        if (!stored.isEmpty())
            return stored.stream().flatMap(String::lines).distinct()
                    .flatMap(line -> Protection.parse(line).stream()).toList();
        return metadataCopy().map(image -> image.brokers().broker(config.nodeId())).stream()
                .map(BrokerImage::listeners).flatMap(List::stream)
                .flatMap(each -> Protection
                        .ofProtocol(each.getName(), SecurityProtocol.forName(each.getSecurityProtocol()))
                        .stream())
                .toList();
    }

    private List<String> stored() {
        return files().stream().flatMap(each -> read(each).stream()).toList();
    }

    private List<AtomicFile> files() {
        List<Path> directories = new ArrayList<>();
        if (config.roles().contains(NodeConfig.Role.BROKER))
            directories.addAll(config.logDirs());
        if (config.roles().contains(NodeConfig.Role.CONTROLLER))
            directories.add(config.metadataLogDir());
        return directories.stream().distinct().map(each -> new AtomicFile(disk, each.resolve(FILE_NAME)))
                .toList();
    }

    /** One failed log directory must not stop a broker that has others. */
    private static Optional<String> read(AtomicFile file) {
        try {
            return Optional.ofNullable(file.readText(MAX_BYTES));
        } catch (IOException | CorruptStateFileException e) {
            LOG.warn("Failed to read {}: {}", file.path(), e.toString());
            return Optional.empty();
        }
    }

    private Optional<ClusterImage> metadataCopy() {
        if (!config.roles().contains(NodeConfig.Role.BROKER))
            return Optional.empty();
        for (Path directory : config.logDirs()) {
            Path file = directory.resolve(RecoveryFiles.METADATA_COPY);
            try {
                if (disk.exists(file))
                    return Optional.of(ImageFile.read(disk, file));
            } catch (IOException | MalformedImageFile e) {
                LOG.warn("Failed to read {}: {}", file, e.toString());
            }
        }
        return Optional.empty();
    }

    private boolean allowsRemoval() {
        return config.get(SecurityKeys.ALLOW_SECURITY_REMOVAL);
    }

    private boolean hasAuthorizer() {
        return !config.get(SecurityKeys.AUTHORIZER_CLASS_NAME).isEmpty();
    }
}
