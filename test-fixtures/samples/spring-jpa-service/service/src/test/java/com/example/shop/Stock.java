package com.example.shop;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.hibernate.annotations.ColumnTransformer;

/** An entity with an epoch column, for the test of the locked load. */
@Entity
class Stock {

    @Id
    long id;

    int quantity;

    @Column(name = "writer_epoch", insertable = false)
    @ColumnTransformer(write = "GREATEST(writer_epoch, ?)")
    long writerEpoch;
}
