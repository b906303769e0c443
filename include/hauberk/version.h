/* The version of these headers, for C and C++. */
#ifndef HAUBERK_VERSION_H
#define HAUBERK_VERSION_H

/** 10000 × major + 100 × minor + patch, so 400 is 0.4.0. Earlier headers do not define it. */
#define HAUBERK_VERSION_NUMBER 400

#endif
