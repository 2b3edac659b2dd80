package com.baomidou.mybatisplus.annotation;

public @interface TableName {
    String value();
}
