package com.baomidou.mybatisplus.core.mapper;

public interface BaseMapper<T> {
    T selectById(java.io.Serializable id);

    int updateById(T entity);

    int deleteById(java.io.Serializable id);
}
