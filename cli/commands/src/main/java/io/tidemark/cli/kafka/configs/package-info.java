/**
 * {@code kafka-configs.sh}: shows and changes the settings of topics, brokers, groups and other entities, the quotas of
 * clients, and the SCRAM credentials of users, with Kafka's options and output.
 *
 * <pre>
 *   {@link io.tidemark.cli.kafka.configs.EntityOptions} --&gt; {@link io.tidemark.cli.kafka.configs.EntityOptions.SelectedEntity}
 *   settings: {@link io.tidemark.cli.kafka.configs.KafkaResourceConfigs}
 *   users, clients, addresses: {@link io.tidemark.cli.kafka.configs.ClientQuotas}, {@link io.tidemark.cli.kafka.configs.ScramCredentials}
 * </pre>
 *
 * <p>Owned by the command's main thread.
 */
@NullMarked
package io.tidemark.cli.kafka.configs;

import org.jspecify.annotations.NullMarked;
