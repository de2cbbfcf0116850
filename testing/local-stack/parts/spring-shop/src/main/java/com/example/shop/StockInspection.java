package com.example.shop;

import jakarta.persistence.EntityManager;
import jakarta.persistence.OptimisticLockException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * A job that saves the stock which it has read in its previous run. So it overwrites nearly every reservation that
 * doesn't raise the version.
 */
@Component
class StockInspection {
    private static final Logger LOG = LoggerFactory.getLogger(StockInspection.class);

    private final EntityManager entities;
    private final TransactionTemplate transaction;
    private Stock inspected;

    StockInspection(EntityManager entities, TransactionTemplate transaction) {
        this.entities = entities;
        this.transaction = transaction;
    }

    @Scheduled(fixedDelay = 500)
    void inspect() {
        if (inspected != null) {
            inspected.inspections++;
            try {
                transaction.executeWithoutResult(status -> {
                    entities.merge(inspected);
                    entities.flush();
                });
            } catch (OptimisticLockException e) {
                LOG.info("The stock has changed, and is inspected again");
            }
        }
        inspected = entities.find(Stock.class, Stock.LAMP);
    }
}
