package io.tidemark.testing.system.security;

import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.Polling;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.kerby.kerberos.kerb.KrbException;
import org.apache.kerby.kerberos.kerb.server.SimpleKdcServer;

/** Apache Kerby's KDC on the loopback interface, with a krb5.conf that looks nothing up in DNS. */
@SuppressWarnings("try") // An interrupt fails the test.
final class TestKdc implements AutoCloseable {
    static final String REALM = "TIDEMARK.TEST";

    private final SimpleKdcServer server = new SimpleKdcServer();
    private final Path directory;

    TestKdc(Path directory) throws IOException, KrbException {
        this.directory = directory;
        int port = FreePorts.take(1).getFirst();
        server.setWorkDir(directory.toFile());
        server.setKdcRealm(REALM);
        server.setKdcHost("127.0.0.1");
        server.setKdcTcpPort(port);
        server.setAllowUdp(false);
        server.init();
        server.start();
        System.setProperty("java.security.krb5.conf", configuration().toString());
        Files.writeString(configuration(), """
                [libdefaults]
                default_realm = %1$s
                dns_lookup_kdc = false
                dns_lookup_realm = false
                dns_canonicalize_hostname = false
                udp_preference_limit = 1
                [realms]
                %1$s = {
                  kdc = 127.0.0.1:%2$d
                }
                """.formatted(REALM, port));
    }

    Path configuration() {
        return directory.resolve("clients-krb5.conf");
    }

    /** Creates a principal with a keytab, and returns the JAAS line for it. */
    String add(String name) throws KrbException {
        Path keytab = directory.resolve(name.replace('/', '-') + ".keytab");
        server.createPrincipal(name);
        server.exportPrincipal(name, keytab.toFile());
        return ("com.sun.security.auth.module.Krb5LoginModule required refreshKrb5Config=true useKeyTab=true"
                + " storeKey=true keyTab=\"%s\" principal=\"%s@%s\";").formatted(keytab, name, REALM);
    }

    /** Gives a principal new keys, which its keytab does not have. */
    void changeKeys(String name) throws KrbException {
        server.getKadmin().updateKeys(name);
    }

    @Override
    public void close() throws KrbException, InterruptedException {
        server.stop();
        Polling polling = new Polling();
        while (isListening())
            polling.pause();
    }

    private boolean isListening() {
        try (Socket probe = new Socket(InetAddress.getLoopbackAddress(), server.getKdcTcpPort())) {
            return probe.isConnected();
        } catch (IOException refused) {
            return false;
        }
    }
}
