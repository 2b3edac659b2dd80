package org.springframework.data.mongodb.repository;

public interface MongoRepository<T, I> extends org.springframework.data.repository.CrudRepository<T, I> {}
