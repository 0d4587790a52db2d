package io.tidemark.common.admin.cluster;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import javax.management.MBeanServer;
import javax.management.MBeanServerBuilder;
import javax.management.MBeanServerDelegate;
import org.jspecify.annotations.Nullable;

/**
 * Creates an MBean server that ignores registrations. Kafka's clients register themselves with the JVM's MBean server,
 * whose other beans take longer to create than most commands run: they include a description of each diagnostic command
 * of the JVM.
 */
public final class NoManagementBeans extends MBeanServerBuilder {
    private static final String BUILDER_PROPERTY = "javax.management.builder.initial";

    /** Applies to the JVM's MBean server unless it exists already, or the operator's flags name another builder. */
    static void install() {
        if (System.getProperty(BUILDER_PROPERTY) == null)
            System.setProperty(BUILDER_PROPERTY, NoManagementBeans.class.getName());
    }

    @Override
    public MBeanServer newMBeanServer(String defaultDomain, @Nullable MBeanServer outer,
            MBeanServerDelegate delegate) {
        return (MBeanServer) Proxy.newProxyInstance(MBeanServer.class.getClassLoader(),
                new Class<?>[] {MBeanServer.class}, (_, method, _) -> nothing(method));
    }

    private static @Nullable Object nothing(Method method) {
        return switch (method.getName()) {
            case "registerMBean", "unregisterMBean" -> null;
            case "isRegistered" -> false;
            default -> throw new UnsupportedOperationException(method.getName());
        };
    }
}
