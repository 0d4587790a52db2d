package io.tidemark.deploy.security;

import io.tidemark.cli.PrivateFiles;
import io.tidemark.cli.users.ClientConfig;
import io.tidemark.cli.users.RandomPassword;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.PropertiesFile;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Randomness;
import io.tidemark.controller.identity.InitialUsers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.bouncycastle.asn1.x509.GeneralName;

/**
 * The files of a cluster with TLS on all paths, in one directory:
 *
 * <pre>
 * ca-key.pem                the authority's key and certificate
 * ca.pem                    its certificate alone, for clients
 * admin.properties          the administrator's password, as a file for Kafka's clients
 * admin.pem                 the administrator's key and certificate
 * admin-tls.properties      logs in with that
 * node-1/server.properties  the node's configuration
 * node-1/node.pem           its key and certificate
 * node-1/ca.pem             whom it trusts
 * </pre>
 *
 * <p>Each file is complete or absent, and can be made from those above it, so a run continues where another one
 * stopped.
 */
public final class ClusterFiles {
    static final String AUTHORITY = "ca.pem";
    static final String AUTHORITY_KEY = "ca-key.pem";
    static final String NODE_KEY = "node.pem";
    static final String ADMIN = "admin";

    /**
     * The common name of all nodes, so that one entry of {@code super.users} is for all of them, and for later ones.
     */
    static final String NODE_NAME = "node";

    /** How many ports in a row the listeners of a node take. */
    public static final int PORTS_OF_NODE = 4;

    /** The file with the administrator's login. */
    public static final String ADMIN_FILE = "admin.properties";
    private static final String ADMIN_KEY = "admin.pem";
    private static final String ADMIN_TLS_FILE = "admin-tls.properties";
    private static final String NODE_FILE = "server.properties";
    private static final Duration LOCAL_VALIDITY = Duration.ofDays(30);
    private static final Pattern PASSWORD = Pattern.compile("password=\"([^\"\\\\]+)\"");

    /** A file, and whether this run has written it. */
    record Entry(String name, String purpose, boolean isNew) {}

    /**
     * The choices of the operator.
     *
     * @param machineDirectory returns the directory of a node's files on its machine
     * @param dataDirectory returns the directory of a node's data there
     * @param validity how long certificates are valid
     * @param isNewCluster whether the operator says that the nodes are not further ones
     * @param isDryRun whether nothing is written
     */
    record Options(Function<PlannedNode, Path> machineDirectory, Function<PlannedNode, Path> dataDirectory,
            Duration validity, boolean isNewCluster, boolean isDryRun) {}

    private final Path directory;
    private final List<PlannedNode> nodes;
    private final Options options;
    private final Clock clock;
    private final Randomness randomness;
    private final List<Entry> entries = new ArrayList<>();
    private final Set<String> notes = new LinkedHashSet<>();

    ClusterFiles(Path directory, List<PlannedNode> nodes, Options options, Clock clock,
            Randomness randomness) {
        this.directory = directory;
        this.nodes = nodes;
        this.options = options;
        this.clock = clock;
        this.randomness = randomness;
    }

    /**
     * Writes the files of a cluster on this machine, for clients here.
     *
     * @param ports for the clients of each node; the three after each one have to be free, too
     */
    public static void writeLocal(Path directory, List<Integer> ports, Clock clock, Randomness randomness)
            throws CommandException, IOException {
        List<PlannedNode> nodes = PlannedNode.parse(ports.stream().map(port -> "127.0.0.1:" + port).toList());
        Function<PlannedNode, Path> files = node -> directory.resolve(directoryName(node));
        new ClusterFiles(directory, nodes,
                new Options(files, node -> files.apply(node).resolve("data"), LOCAL_VALIDITY, false, false),
                clock,
                randomness).complete();
    }

    /** Writes the files that are missing, and returns all. Checks those that exist before it writes any. */
    List<Entry> complete() throws CommandException, IOException {
        List<Path> existing = existingNodes();
        CertificateAuthority authority = authority(existing);
        QuorumLine quorum = quorum(existing);
        InheritedSettings inherited = InheritedSettings.read(existing);
        for (PlannedNode node : nodes)
            checkCertificate(node, authority);
        write(AUTHORITY_KEY, "the authority's key; keep it where no node reads it",
                authority.identity()::toPem);
        write(AUTHORITY, "the authority's certificate, for clients", authority::certificatePem);
        NodeProperties properties = new NodeProperties(quorum, firstUsers(existing, quorum, authority),
                existing.isEmpty() ? nodes.size() : 0);
        for (PlannedNode node : nodes)
            writeNode(node, authority, properties, inherited);
        return entries;
    }

    /** Returns what the operator should know about the configurations that {@link #complete} has written. */
    Collection<String> notes() {
        return notes;
    }

    private CertificateAuthority authority(List<Path> existing) throws CommandException {
        Path file = directory.resolve(AUTHORITY_KEY);
        if (Files.exists(file))
            return new CertificateAuthority(KeyAndCertificate.read(file),
                    clock, randomness);
        if (Files.exists(directory.resolve(AUTHORITY)) || !existing.isEmpty())
            throw new CommandException(
                    file + " is missing, and others trust that authority already; put the file back");
        return CertificateAuthority.create("Tidemark cluster", clock, randomness);
    }

    /** Requires that a certificate that exists is for this node, and of this authority. */
    private void checkCertificate(PlannedNode node, CertificateAuthority authority)
            throws CommandException {
        Path file = directory.resolve(name(node, NODE_KEY));
        if (!Files.exists(file))
            return;
        CertificateFile found = CertificateFile.read(file);
        if (!authority.hasIssued(found.identity().certificate()))
            throw new CommandException(file + " is not of the authority in " + AUTHORITY_KEY
                    + "; remove the one that is wrong");
        if (!names(found.hosts()).equals(names(node.hosts())))
            throw new CommandException(file + " is for " + String.join(",", found.hosts()) + " and not for "
                    + String.join(",", node.hosts()) + "; remove the file to have it recreated");
    }

    /** The configurations of nodes that were written before. */
    private List<Path> existingNodes() throws IOException {
        if (!Files.isDirectory(directory))
            return List.of();
        try (Stream<Path> nodeDirectories = Files.list(directory)) {
            return nodeDirectories.map(each -> each.resolve(NODE_FILE)).filter(Files::exists).sorted()
                    .toList();
        }
    }

    /** The controllers are those of the nodes that exist, or the first of a new cluster. */
    private QuorumLine quorum(List<Path> existing) throws CommandException {
        if (existing.isEmpty()) {
            if (!options.isNewCluster() && !looksLikeNewCluster())
                throw new CommandException("These look like further nodes, but " + directory
                        + " has no node-N/"
                        + NODE_FILE
                        + " of their cluster, so they would form a second one. Name the cluster's directory"
                        + " with --dir, or put the file of one node back; for a new cluster, add --new-cluster");
            return QuorumLine.ofNewCluster(nodes);
        }
        if (options.isNewCluster() && !repeatsFirstCommand())
            throw new CommandException(
                    directory + " has the files of a cluster; name another directory with --dir");
        QuorumLine quorum = QuorumLine.ofExisting(existing);
        for (PlannedNode node : nodes) {
            if (!existing.contains(directory.resolve(name(node, NODE_FILE))))
                quorum.requireOwnId(node);
        }
        return quorum;
    }

    /**
     * The administrator's other files show that a first command has run. Without any, only the ids tell: a cluster
     * begins with node 1, or with a whole quorum; with both if the authority exists, since it may be that of a running
     * cluster, and a node without an id is node 1.
     */
    private boolean looksLikeNewCluster() throws CommandException {
        if (Stream.of(ADMIN_FILE, ADMIN_KEY, ADMIN_TLS_FILE).map(directory::resolve).anyMatch(Files::exists))
            return repeatsFirstCommand();
        boolean hasFirstNode = nodes.stream().anyMatch(node -> node.id() <= 1);
        boolean hasQuorum = nodes.size() >= QuorumLine.CONTROLLERS;
        return Files.exists(directory.resolve(AUTHORITY_KEY)) ? hasFirstNode && hasQuorum
                : hasFirstNode || hasQuorum;
    }

    /** Whether these are the nodes that the cluster began with, which the administrator's file lists. */
    private boolean repeatsFirstCommand() throws CommandException {
        Path file = directory.resolve(ADMIN_FILE);
        return Files.exists(file) && servers(PlannedNode::port)
                .equals(PropertiesFile.read(file).get(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG));
    }

    /**
     * Returns the first users. Only the command that creates the cluster writes the administrator's files: they may
     * have been moved to a safe place, and a new password would be of no use for a cluster that runs.
     */
    private String firstUsers(List<Path> existing, QuorumLine quorum, CertificateAuthority authority)
            throws CommandException, IOException {
        if (existing.isEmpty() || repeatsFirstCommand())
            return firstUsers(writeAdmin(authority));
        Path file = directory.resolve(ADMIN_FILE);
        return Files.exists(file) && nodes.stream().anyMatch(quorum::isController)
                ? firstUsers(password(file)) : "";
    }

    private String writeAdmin(CertificateAuthority authority) throws CommandException, IOException {
        Path file = directory.resolve(ADMIN_FILE);
        String password = Files.exists(file) ? password(file) : RandomPassword.next();
        String pem = authority.certificatePem();
        write(ADMIN_FILE, "the administrator's login, for --command-config",
                () -> ClientConfig.trusting(servers(PlannedNode::port), SecurityProtocol.SASL_SSL, pem)
                        .withLogin(ADMIN, ScramMechanism.SCRAM_SHA_512.mechanismName(), password).toText());
        write(ADMIN_KEY, "the administrator's key and certificate",
                () -> authority.issue(name(ADMIN), List.of(), options.validity()).toPem());
        write(ADMIN_TLS_FILE,
                "logs in with that at the brokers' listener, in case the password is lost",
                () -> ClientConfig.trusting(servers(PlannedNode::brokerPort), SecurityProtocol.SSL, pem)
                        .with(SslConfigs.SSL_KEYSTORE_TYPE_CONFIG, "PEM")
                        .with(SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG,
                                directory.resolve(ADMIN_KEY).toAbsolutePath().normalize().toString())
                        .toText());
        return password;
    }

    private static String password(Path file) throws CommandException {
        Matcher password = PASSWORD
                .matcher(PropertiesFile.read(file).getOrDefault(SaslConfigs.SASL_JAAS_CONFIG, ""));
        if (!password.find())
            throw new CommandException("There is no password in " + file);
        return password.group(1);
    }

    private void writeNode(PlannedNode node, CertificateAuthority authority, NodeProperties properties,
            InheritedSettings inherited) throws IOException {
        List<GeneralName> hosts = names(node.hosts());
        write(name(node, NODE_KEY), "the node's key and certificate",
                () -> authority.issue(name(NODE_NAME), hosts, options.validity()).toPem());
        write(name(node, AUTHORITY), "its trusted certificates", authority::certificatePem);
        String generated = properties.text(node, options.machineDirectory().apply(node),
                options.dataDirectory().apply(node));
        write(name(node, NODE_FILE), "its configuration", () -> inherited.applyTo(generated));
        if (entries.getLast().isNew())
            notes.addAll(inherited.notes(generated));
    }

    private void write(String name, String purpose, Supplier<String> text) throws IOException {
        Path file = directory.resolve(name);
        boolean isNew = !Files.exists(file);
        if (isNew && !options.isDryRun()) {
            PrivateFiles.write(file, text.get());
        }
        entries.add(new Entry(name, purpose, isNew));
    }

    private String servers(Function<PlannedNode, Integer> port) {
        return nodes.stream().map(each -> each.address(port.apply(each))).collect(Collectors.joining(","));
    }

    /** Returns the directory of a node's files below that of the cluster's. */
    static String directoryName(PlannedNode node) {
        return "node-" + node.id();
    }

    private static String name(PlannedNode node, String file) {
        return directoryName(node) + "/" + file;
    }

    /** Converts hosts to the names of a certificate, which are equal for the same address. */
    static List<GeneralName> names(List<String> hosts) {
        return hosts.stream().map(PlannedNode::name).toList();
    }

    private static X500Principal name(String commonName) {
        return new X500Principal("CN=" + commonName);
    }

    private static String firstUsers(String password) {
        ScramMechanism mechanism = ScramMechanism.SCRAM_SHA_512;
        try {
            return new InitialUsers(
                    List.of(InitialUsers.credential(ADMIN, mechanism, new ScramFormatter(mechanism)
                            .generateCredential(password, mechanism.minIterations()))))
                    .toText();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has the hash functions of SCRAM", e);
        }
    }

    /** Returns the files with certificates that can be renewed, sorted by name. */
    static List<CertificateFile> certificates(Path directory) throws CommandException, IOException {
        if (!Files.isDirectory(directory))
            throw new CommandException(
                    "There is no directory " + directory + "; --dir names the one of 'init'");
        List<CertificateFile> found = new ArrayList<>();
        try (Stream<Path> files = Files.find(directory, 2, (file, _) -> isRenewable(file))) {
            for (Path each : files.sorted().toList())
                found.add(CertificateFile.read(each));
        }
        return found;
    }

    private static boolean isRenewable(Path file) {
        String name = file.getFileName().toString();
        return name.equals(NODE_KEY) || name.equals(ADMIN_KEY);
    }
}
