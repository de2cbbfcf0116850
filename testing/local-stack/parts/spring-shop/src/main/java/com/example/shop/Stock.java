package com.example.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Version;

/** The stock of one article. Hibernate writes all its columns whenever one of them has changed. */
@Entity
class Stock {
    static final String LAMP = "lamp";

    @Id
    String sku;

    long reserved;
    long inspections;

    @Version
    long version;

    protected Stock() {}
}
