package com.example.orders;

import jakarta.persistence.LockModeType;
import java.util.Optional;
import java.util.UUID;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.repository.Repository;

interface OrderRepository extends Repository<Order, UUID> {
    Order save(Order order);

    /**
     * Locks the order until the transaction ends. Call it before any other read of the order, or JPA returns its older
     * copy.
     */
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<Order> findForUpdateById(UUID id);
}
