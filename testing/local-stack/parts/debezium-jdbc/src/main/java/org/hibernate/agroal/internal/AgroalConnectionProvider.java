package org.hibernate.agroal.internal;

import org.hibernate.engine.jdbc.connections.internal.DriverManagerConnectionProvider;

/**
 * Replaces Hibernate's provider of pooled connections. Debezium's sink names that class, but the required version of it
 * is not published. The sink uses one session per task, so the benchmarks don't need a pool.
 */
public class AgroalConnectionProvider extends DriverManagerConnectionProvider {}
